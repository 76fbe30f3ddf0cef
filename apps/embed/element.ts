import { createApp, defineCustomElement, h, shallowRef } from 'vue'
import { registerScript } from './demo-element.ts'
import EmbeddedDemo from './EmbeddedDemo.vue'
import SlidePart from './SlidePart.vue'
// These style sheets are imported after the components so that they override the components' own styles.
import '../../ui/styles/palette.css'
import '../../ui/styles/unseen.css'
import '../../ui/styles/figures.css'
import '../../ui/styles/views.css'
import '../../ui/styles/controls.css'
import '../../ui/styles/small-screen.css'
import './embed.css'
import './frame.css'

/** All of the bundle's CSS. The build defines this constant (see styles-plugins.ts). */
declare const peerlabStyles: string
/** The IDs of the scenarios that `peerlab export element` bundled. That command defines this constant. */
declare const peerlabScenarios: readonly string[] | undefined

// Unlike a <style> element, a constructed style sheet doesn't need 'unsafe-inline' in the Content Security Policy.
const styleSheet = new CSSStyleSheet()
styleSheet.replaceSync(peerlabStyles)

registerScript({
  element: document.currentScript as HTMLScriptElement | null,
  scenarios: typeof peerlabScenarios === 'undefined' ? undefined : peerlabScenarios,
  styleSheet,
  mount(container, initialAttributes) {
    const attributes = shallowRef(initialAttributes)
    const app = createApp(() => h(EmbeddedDemo, attributes.value))
    app.mount(container)
    return { update: (changed) => (attributes.value = changed), unmount: () => app.unmount() }
  },
})

class SlidePartElement extends defineCustomElement(SlidePart) {
  constructor() {
    super()
    this.shadowRoot!.adoptedStyleSheets = [styleSheet]
  }
}

if (customElements.get('peerlab-slide-part') === undefined)
  customElements.define('peerlab-slide-part', SlidePartElement)
