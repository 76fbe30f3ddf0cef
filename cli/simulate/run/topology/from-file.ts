/** Parameters that the file of a network decides. */
export const fromFile: readonly string[] = ['size', 'topology', 'degree']
