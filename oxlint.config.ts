import { defineConfig, type DummyRuleMap } from 'oxlint'
import { determinism, noWallClock, type Bans } from './tools/lint/determinism.ts'
import type { Syntax } from './tools/lint/rule.ts'

const everywhere: readonly Syntax[] = [
  {
    selector: 'ExportDefaultDeclaration',
    message: 'Export by name (export function …, export const …): a thing then has one name everywhere.',
  },
  {
    // As no-unused-expressions, but for lists: x = 1, y = 2.
    selector: 'ExpressionStatement > :matches(BinaryExpression, MemberExpression, Identifier)',
    message: 'This line does nothing: assign the value, return it, or call it.',
  },
]

/** ESLint's recommended set, without what the compiler says. */
const recommended = [
  'for-direction',
  'no-async-promise-executor',
  'no-case-declarations',
  'no-compare-neg-zero',
  'no-cond-assign',
  'no-constant-binary-expression',
  'no-constant-condition',
  'no-control-regex',
  'no-debugger',
  'no-delete-var',
  'no-dupe-else-if',
  'no-duplicate-case',
  'no-empty',
  'no-empty-character-class',
  'no-empty-pattern',
  'no-empty-static-block',
  'no-ex-assign',
  'no-extra-boolean-cast',
  'no-fallthrough',
  'no-global-assign',
  'no-invalid-regexp',
  'no-irregular-whitespace',
  'no-loss-of-precision',
  'no-misleading-character-class',
  'no-prototype-builtins',
  'no-regex-spaces',
  'no-self-assign',
  'no-shadow-restricted-names',
  'no-sparse-arrays',
  'no-unexpected-multiline',
  'no-unsafe-finally',
  'no-unsafe-optional-chaining',
  'no-unused-labels',
  'no-unused-private-class-members',
  'no-useless-backreference',
  'no-useless-catch',
  'no-useless-escape',
  'require-yield',
  'use-isnan',
]

/** The recommended set of typescript-eslint. */
const forTypeScript = [
  'no-array-constructor',
  'no-var',
  'prefer-const',
  'prefer-rest-params',
  'prefer-spread',
  'typescript/ban-ts-comment',
  'typescript/no-duplicate-enum-values',
  'typescript/no-empty-object-type',
  'typescript/no-explicit-any',
  'typescript/no-extra-non-null-assertion',
  'typescript/no-misused-new',
  'typescript/no-namespace',
  'typescript/no-non-null-asserted-optional-chain',
  'typescript/no-require-imports',
  'typescript/no-this-alias',
  'typescript/no-unnecessary-type-constraint',
  'typescript/no-unsafe-declaration-merging',
  'typescript/no-unsafe-function-type',
  'typescript/no-wrapper-object-types',
  'typescript/prefer-as-const',
  'typescript/prefer-namespace-keyword',
  'typescript/triple-slash-reference',
]

const unsafe = ['argument', 'assignment', 'call', 'member-access', 'return'].map((use) => `typescript/no-unsafe-${use}`)

/** The rules that need types. */
const withTypes = [
  'typescript/await-thenable',
  'typescript/no-array-delete',
  'typescript/no-base-to-string',
  'typescript/no-duplicate-type-constituents',
  'typescript/no-floating-promises',
  'typescript/no-for-in-array',
  'typescript/no-implied-eval',
  'typescript/no-misused-promises',
  'typescript/no-redundant-type-constituents',
  'typescript/no-unsafe-enum-comparison',
  'typescript/no-unsafe-unary-minus',
  'typescript/only-throw-error',
  'typescript/prefer-promise-reject-errors',
  'typescript/restrict-plus-operands',
  'typescript/restrict-template-expressions',
  // Numbers sort as text without a comparator.
  'typescript/require-array-sort-compare',
  ...unsafe,
]

const all = (names: readonly string[], level: 'error' | 'off'): DummyRuleMap =>
  Object.fromEntries(names.map((name) => [name, level]))

/** Later blocks replace the options of a rule, so each list of banned syntax begins with what is banned everywhere. */
const banned = ({ rules, syntax }: Bans): DummyRuleMap => ({
  ...rules,
  'peerlab/no-restricted-syntax': ['error', ...everywhere, ...syntax],
})

const inVirtualTime = (place: 'engine' | 'lab'): DummyRuleMap => ({
  ...banned(determinism(place)),
  'typescript/no-require-imports': 'off', // our own ban of require says what to use
})

export default defineConfig({
  options: { typeAware: true, reportUnusedDisableDirectives: 'error' },
  plugins: ['typescript'],
  jsPlugins: ['./tools/lint/plugin.ts'],
  categories: { correctness: 'off' },
  // oxlint does not read the template of a .vue file; tests/repository checks the direction of imports there.
  ignorePatterns: [
    '**/dist/',
    '**/coverage/',
    '**/.slidev/',
    '**/*.vue',
    'tests/released/*/',
    'tests/new-module/',
    'cli/setup/init/new-module/',
  ],
  rules: {
    ...all(recommended, 'error'),
    'peerlab/import-direction': 'error',
    'peerlab/main-entry': 'error',
    'peerlab/no-restricted-syntax': ['error', ...everywhere],
    'max-lines': ['error', 400],
    eqeqeq: 'error',
  },
  overrides: [
    {
      files: ['**/*.ts'],
      rules: {
        ...all(forTypeScript, 'error'),
        'no-unused-vars': [
          'error',
          {
            argsIgnorePattern: '^_',
            varsIgnorePattern: '^_',
            destructuredArrayIgnorePattern: '^_',
            caughtErrors: 'none',
          },
        ],
      },
    },
    {
      // oxlint does not know the types of the components that the decks import.
      files: ['**/*.ts'],
      excludeFiles: ['slides/**'],
      rules: {
        ...all(withTypes, 'error'),
        'typescript/switch-exhaustiveness-check': ['error', { considerDefaultExhaustiveForUnions: true }],
      },
    },
    // A test says what a value is by what it expects of it.
    { files: ['tests/**'], rules: all(unsafe, 'off') },
    // Judging waits for code that may run in another process.
    { files: ['engine/**/*.ts'], excludeFiles: ['engine/judging/*.ts'], rules: inVirtualTime('engine') },
    {
      files: ['labs/**/*.ts', 'solutions/**/*.ts'],
      excludeFiles: ['labs/*/contract/**', 'solutions/*/mistakes.ts', 'solutions/*/opponents.ts'],
      rules: inVirtualTime('lab'),
    },
    // A starter has parameters and fields that the student has yet to use.
    { files: ['labs/**/*.ts'], rules: all(['no-unused-vars', 'no-unused-private-class-members'], 'off') },
    {
      files: [
        'tests/{engine,published}/**/*.ts',
        'tests/labs/*/**/*.ts',
        'engine/judging/*.ts',
        'labs/*/contract/**/*.ts',
      ],
      rules: banned(noWallClock),
    },
    {
      // Read by tools that ask for a default export.
      files: [
        '**/*.config.{ts,js}',
        'slides/**/setup/**/*.ts',
        'slides/stubs/*/index.js',
        '**/*.d.ts',
        'tools/lint/plugin.ts',
        'tools/mutants/repeating-runner.ts',
      ],
      rules: { 'peerlab/no-restricted-syntax': ['error', ...everywhere.slice(1)] },
    },
  ],
})
