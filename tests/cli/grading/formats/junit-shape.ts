import { XMLParser, XMLValidator } from 'fast-xml-parser'

type Attributes = { readonly [name: string]: string }

interface Problem extends Attributes {
  readonly '#text': string
}

interface Suite {
  readonly '@': Attributes
  readonly testcase: readonly { readonly '@': Attributes; readonly failure?: Problem; readonly error?: Problem }[]
}

const parser = new XMLParser({
  ignoreAttributes: false,
  attributeNamePrefix: '',
  attributesGroupName: '@',
  parseTagValue: false,
  parseAttributeValue: false,
  trimValues: false,
  isArray: (name) => name === 'testsuite' || name === 'testcase' || name === 'property',
})

/** Validates the structure that CI systems expect: testsuites > testsuite > testcase > (failure | error)?. */
export function validateJunit(xml: string): string[] {
  const validity = XMLValidator.validate(xml)
  if (validity !== true) return [validity.err.msg]
  const { testsuites } = parser.parse(xml) as { testsuites?: { '@': Attributes; testsuite?: readonly Suite[] } }
  if (testsuites?.testsuite === undefined) return ['missing testsuites > testsuite']
  return [
    ...countErrors(
      testsuites['@'],
      testsuites.testsuite.flatMap(({ testcase }) => testcase ?? []),
    ),
    ...testsuites.testsuite.flatMap((suite) => suiteErrors(suite)),
    // XML 1.0 forbids these characters, even as character references.
    ...(/[^\t\n\r\u{20}-\u{d7ff}\u{e000}-\u{fffd}\u{10000}-\u{10ffff}]/u.test(xml) ? ['invalid XML character'] : []),
    ...[...xml.matchAll(/&(?!(?:amp|lt|gt|quot|apos|#(?:9|10|3[2-9]|[4-9]\d|1[01]\d|12[0-6]));)/g)].map(
      ({ index }) => `invalid reference at offset ${index}`,
    ),
  ]
}

function suiteErrors(suite: Suite): string[] {
  const keys = Object.keys(suite).filter((key) => !['@', 'properties', 'testcase', 'system-out', '#text'].includes(key))
  return [
    ...keys.map((key) => `unexpected element ${key} in a suite`),
    ...(suite.testcase === undefined ? ['a suite has no test cases'] : countErrors(suite['@'], suite.testcase)),
    ...(suite.testcase ?? []).flatMap(({ '@': { name, classname, time } }) => [
      ...(name === undefined || name === '' ? ['a test case has no name'] : []),
      ...(classname === undefined || classname === '' ? ['a test case has no classname'] : []),
      ...(/^\d+\.\d{3}$/.test(time ?? '') ? [] : [`invalid test case time ${time}`]),
    ]),
  ]
}

function countErrors(attributes: Attributes, cases: Suite['testcase']): string[] {
  const counted = {
    tests: cases.length,
    failures: cases.filter(({ failure }) => failure !== undefined).length,
    errors: cases.filter(({ error }) => error !== undefined).length,
    skipped: 0,
  }
  return Object.entries(counted).flatMap(([name, count]) =>
    attributes[name] === String(count) ? [] : [`expected ${name} to be ${count}, but got ${attributes[name]}`],
  )
}
