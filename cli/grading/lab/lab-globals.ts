/**
 * What a lab's code has beside the language, for TypeScript. To read the types of all browsers would take longer than all else,
 * and what a node does not have says so itself when it is used.
 */
export const labGlobals = `
declare const console: { readonly [name: string]: (...values: unknown[]) => void }
declare class TextEncoder { encode(text?: string): Uint8Array<ArrayBuffer> }
declare class TextDecoder { constructor(label?: string, options?: object); decode(bytes?: ArrayBuffer | ArrayBufferView): string }
declare const setTimeout: any, setInterval: any, setImmediate: any, queueMicrotask: any, performance: any, crypto: any, fetch: any
`
