/**
 * The name of the global step counter function. No keyboard has this character, so it won't clash with a student's
 * names.
 */
export const stepCounterName = 'ǂ'
