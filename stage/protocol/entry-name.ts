declare const valueType: unique symbol

/** An entry's name, tagged with the type of its value. A plain string, such as a deck's own entry, has an unknown value. */
export type EntryName<Value> = string & { readonly [valueType]?: Value }
