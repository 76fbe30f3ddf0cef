/** In a realm, the function that counts the steps of the code: a letter that no keyboard has. */
export const stepName = 'ǂ'
