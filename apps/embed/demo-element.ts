/** Defines `<peerlab-demo>`, which delegates each demo to the script on the page that includes its scenario. */
import { attributeNames, readAttributes, scenarioOf } from './attributes.ts'
import { findScript, page, type DemoScript, type MountedDemo } from './page-scripts.ts'

const tagName = 'peerlab-demo'

interface Mounted {
  readonly script: DemoScript
  readonly container: HTMLElement
  readonly demo: MountedDemo
}

/** Every element that shows one of our demos. */
const mounted = new Map<Element, Mounted>()

export function registerScript(script: DemoScript): void {
  page.scripts.push(script)
  if (page.onScriptAdded !== undefined) return page.onScriptAdded()
  page.onScriptAdded = () => {}
  afterDeferredScripts(script.element, () => {
    customElements.define(tagName, DemoElement)
    page.onScriptAdded = renderAll
  })
}

class DemoElement extends HTMLElement {
  static readonly observedAttributes = attributeNames

  static {
    for (const name of attributeNames)
      Object.defineProperty(this.prototype, name, {
        get(this: Element) {
          return this.getAttribute(name) ?? undefined
        },
        set(this: Element, value: string | null | undefined) {
          if (value === undefined || value === null) this.removeAttribute(name)
          else this.setAttribute(name, value)
        },
      })
  }

  constructor() {
    super()
    this.attachShadow({ mode: 'open' })
  }

  connectedCallback(): void {
    // Properties that were set before the element was defined would shadow the accessors.
    for (const name of attributeNames) {
      if (!Object.hasOwn(this, name)) continue
      const value: unknown = Reflect.get(this, name)
      Reflect.deleteProperty(this, name)
      Reflect.set(this, name, value)
    }
    this.#scheduleRender()
  }

  disconnectedCallback(): void {
    this.#scheduleRender()
  }

  attributeChangedCallback(): void {
    this.#scheduleRender()
  }

  /** Waiting for a microtask lets a demo keep its state when the page only moves the element within the DOM. */
  #scheduleRender(): void {
    queueMicrotask(() => render(this))
  }
}

/** Waits for the page's other scripts, so that a demo doesn't report an unknown scenario until its script loads. */
function afterDeferredScripts(script: HTMLScriptElement | null, callback: () => void): void {
  const isDeferred = document.readyState === 'interactive' && script?.defer === true && !script.async
  if (document.readyState !== 'loading' && !isDeferred) return callback()
  void new Promise((resolve) => {
    document.addEventListener('DOMContentLoaded', resolve)
    addEventListener('load', resolve)
  }).then(callback)
}

function renderAll(): void {
  for (const element of new Set([...mounted.keys(), ...document.querySelectorAll(tagName)])) render(element)
}

function render(element: Element): void {
  const root = element.shadowRoot
  if (root === null) return
  const attributes = readAttributes(element)
  // If no script has the scenario, any of them can show the error.
  const script = element.isConnected ? (findScript(element, scenarioOf(attributes)) ?? page.scripts[0]) : undefined
  const current = mounted.get(element)
  if (current?.container.parentNode === root && isSameFile(current.script, script))
    return current.demo.update(attributes)

  current?.demo.unmount()
  current?.container.remove()
  mounted.delete(element)
  root.adoptedStyleSheets = script === undefined ? [] : [script.styleSheet]
  if (script === undefined) return
  const container = document.createElement('div')
  root.prepend(container)
  mounted.set(element, { script, container, demo: script.mount(container, attributes) })
}

/** Loading the same file a second time shouldn't restart its demos. */
function isSameFile(a: DemoScript, b: DemoScript | undefined): boolean {
  return a === b || (Boolean(a.element?.src) && a.element?.src === b?.element?.src)
}
