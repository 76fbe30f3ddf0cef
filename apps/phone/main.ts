import { createApp } from 'vue'
import { connectToStage } from '../../ui/room/connect-to-stage.ts'
import { joinRoom } from '../../ui/room/room-state.ts'
import App from './App.vue'
import { followSystemColorScheme } from '../../ui/page/color-scheme.ts'
import './phone.css'

// The server sends a phone here from `/`, because it can't see a fragment that asks for another page.
if (/^#\/(?:glossary|playground|systems)\b/.test(location.hash)) location.replace(`/index.html${location.hash}`)

followSystemColorScheme()

await joinRoom(connectToStage)
createApp(App).mount('#app')
