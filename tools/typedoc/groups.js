/**
 * A TypeDoc plugin that groups the engine's hundreds of exports by task, such as writing a protocol or running a
 * scenario. An export's category comes from the first pattern that matches its file, and typedoc.json sets the order of
 * the categories. Exports from other entry points also get an import example.
 */
import { Comment, CommentTag, Converter, ReflectionKind } from 'typedoc'

/** The patterns match paths relative to `engine/`. */
const groups = [
  ['Write a protocol', /^(?:layers\/(?!relay\/)|core\/(?:address|data|host|random|storage|time)\.)/],
  [
    'Run and observe',
    /^(?:core\/(?:observer|session|simulation|simulation-options|trace)\.|framework\/scenario-run\.|scenarios\/(?:link\.|replay\/|run\.))/,
  ],
  [
    'Networks and faults',
    /^core\/(?:churn|distributions|inboxes|internet|latency|access-links|nat|regions|rules|topolog\w+|underlay)\./,
  ],
  ['Test a protocol: @peerlab/engine/testing', /^testing\//],
  ['Write a scenario', /^(?:framework\/|scenarios\/(?:incidents\/[\w-]+|registry)\.)/],
  ['Cryptography and coding', /^crypto\//],
  ['Protocols: @peerlab/engine/protocols', /^(?:protocols\/|layers\/relay\/|core\/varint\.)/],
  ['Metrics and formulas: @peerlab/engine/measures', /^(?:measures\/|core\/statistics\.)/],
  ['Built-in scenarios: @peerlab/engine/scenarios', /^scenarios\//],
  ['Grading and untrusted code: @peerlab/engine/judging', /^judging\//],
]

export function load(app) {
  const fileOf = new Map()
  app.converter.on(Converter.EVENT_CREATE_DECLARATION, (context, reflection) => {
    const path = context.getSymbolFromReflection(reflection)?.declarations?.[0]?.getSourceFile().fileName
    fileOf.set(reflection, path?.replace(/^.*\/engine\//, ''))
  })
  app.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }) => {
    for (const reflection of project.children ?? []) {
      const [group] = groups.find(([, files]) => files.test(fileOf.get(reflection) ?? '')) ?? []
      if (group === undefined) continue
      addTag(reflection, '@category', { kind: 'text', text: group })
      const [entry] = /@peerlab\/.*/.exec(group) ?? []
      if (entry === undefined) continue
      const isType = reflection.kindOf([ReflectionKind.Interface, ReflectionKind.TypeAlias])
      const line = `import ${isType ? 'type ' : ''}{ ${reflection.name} } from '${entry}'`
      // TypeDoc attaches a function's documentation to its signatures.
      for (const target of reflection.signatures ?? [reflection])
        addTag(target, '@import', { kind: 'code', text: `\`${line}\`` })
    }
  })
}

function addTag(reflection, name, content) {
  reflection.comment ??= new Comment()
  reflection.comment.blockTags.push(new CommentTag(name, [content]))
}
