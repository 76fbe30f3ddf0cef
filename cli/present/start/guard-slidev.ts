/**
 * Preloaded into Slidev's development server. A Vite plugin wouldn't do, because a deck with its own design may load
 * neither our theme nor our addon.
 */
import { Server } from 'node:http'
import { guardDevServer } from '../../../stage/http/dev-server-guard.ts'

const port = Number(process.argv[process.argv.indexOf('--port') + 1])
const { listen } = Server.prototype

Server.prototype.listen = function (this: Server, ...args: unknown[]): Server {
  // A deck's config can start more servers, such as one for hot reloading, and the slides are another origin to those.
  if (args[0] === port) guardDevServer(this)
  return Reflect.apply(listen, this, args) as Server
}
