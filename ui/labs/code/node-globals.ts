/**
 * The grader gives each node a realm of its own, but a worker has only one. So each copy of the student's module gets
 * its own global variables, which are swapped in while it runs.
 */
export class NodeGlobals {
  /** Code may point this at its own `host.random`. */
  readonly #random = Math.random
  readonly #shared = new Set(Object.keys(globalThis))
  #current = this.create()

  create(): OwnGlobals {
    return { random: this.#random, variables: new Map() }
  }

  use(own: OwnGlobals): void {
    if (own === this.#current) return
    this.#current.random = Math.random
    for (const name of Object.keys(globalThis)) {
      if (this.#shared.has(name)) continue
      this.#current.variables.set(name, Reflect.get(globalThis, name))
      Reflect.deleteProperty(globalThis, name)
    }
    this.#current = own
    if (Math.random !== own.random) Math.random = own.random
    if (own.variables.size === 0) return
    for (const [name, value] of own.variables) Reflect.set(globalThis, name, value)
    own.variables.clear()
  }
}

export interface OwnGlobals {
  random: () => number
  readonly variables: Map<string, unknown>
}

/** Code that adds a method to a built-in class does so once per node, which would fail on the shared class. */
export function allowRedefinition(): void {
  const globals = Object.getOwnPropertyNames(globalThis).map((name): object => Object(Reflect.get(globalThis, name)))
  const builtins = new Set<unknown>(globals.flatMap((builtin) => [builtin, Reflect.get(builtin, 'prototype')]))
  const { defineProperty } = Object
  Object.defineProperty = (object, key, descriptor) => {
    const isAddition = builtins.has(object) && !Object.hasOwn(object as object, key)
    return defineProperty(object, key, isAddition ? { ...descriptor, configurable: true } : descriptor)
  }
}
