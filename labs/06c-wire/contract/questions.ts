import { aboutRun, fieldsOf, gather, type Question, type SubjectFactory } from '@peerlab/engine/judging'
import { wire } from '@peerlab/engine/protocols'
import { joinBytes } from './pipe-rules.ts'
import { peerNode } from './script.ts'

/** Asks about the code's answers to the recorded conversation. */
export async function wireQuestions(subject: SubjectFactory, seed: number): Promise<readonly Question[]> {
  const spec = { scenario: 'wire', seed }
  const { sent, failure, run } = gather(spec, await subject(), 'Libp2pNode')
  if (failure !== undefined || run.world.measures()['identified'] === 0) return []
  const written = joinBytes(sent.filter(({ to }) => to === peerNode).map(({ message }) => fieldsOf(message)['bytes']))
  const frames = new wire.ConversationDecoder().push(written).flatMap(({ frame }) => frame ?? [])
  const id = 1 + (seed % 4)
  const own = frames.filter((frame) => frame.id === id)
  const bodyBytes = joinBytes(own.map(({ body }) => body)).length
  const summary = `On stream ${id}, your node sent ${own.length} frames with ${bodyBytes} bytes of bodies.`
  const openers = ['js-libp2p', 'your node']
  return aboutRun(spec, '06c-wire', [
    {
      id: 'opener',
      text: `Your node dialed. Which side opened stream ${id}?`,
      options: openers,
      answer: openers[id % 2]!,
      because: "the dialer's IDs are odd, and the listener's are even",
    },
    {
      id: 'wire-bytes',
      text: `${summary} How many bytes was that in all, before encryption?`,
      answer: String(bodyBytes + wire.headerBytes * own.length),
      because: 'every frame has a 12-byte header, whether or not it has a body',
    },
    {
      id: 'credit-spent',
      text: `${summary} How many bytes of credit did that spend?`,
      answer: String(bodyBytes),
      because: 'only bodies spend credit, so a stream can send FIN without any',
    },
  ])
}
