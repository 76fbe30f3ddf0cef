/** Stubs the theme's lab list, because embedded demos can't run labs. */
export function labFor(): never {
  throw new Error("Labs aren't available in embedded demos.")
}

export const tasksOf = (): readonly never[] => []
