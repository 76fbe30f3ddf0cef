import { defineConfig, type DummyRuleMap } from 'oxlint'
import { globFor } from './shared/directories.ts'
import { determinism, noWallClock, type Bans } from './tools/lint/determinism.ts'
import type { Syntax } from './tools/lint/rule.ts'

/** It runs on Node and real connections, not in the simulator. */
const messageBoard = '{labs,solutions}/message-board/**'

const globalBans: readonly Syntax[] = [
  {
    selector: 'ExportDefaultDeclaration',
    message: 'Use a named export (export function …, export const …), so that the name is the same in every file.',
  },
  {
    // Like no-unused-expressions, but allows sequence expressions such as x = 1, y = 2.
    selector: 'ExpressionStatement > :matches(BinaryExpression, MemberExpression, Identifier)',
    message: 'This expression has no effect. Assign it, return it, or call it.',
  },
  {
    selector: "VariableDeclarator[id.type='ArrayPattern'] > ArrayExpression.init:not(:has(> SpreadElement))",
    message: 'Declare each variable on its own line, next to its value.',
  },
]

const noModuleReset: Syntax = {
  selector: "MemberExpression[object.name='vi'][property.name=/^(resetModules|mock|doMock)$/]",
  message:
    "Node can't reload a module that an earlier test loaded. Rename this file to *.dom.test.ts, or remove the call and rename it to *.isolated.test.ts.",
}

const noOwnTempDir = {
  group: ['node:fs', 'node:fs/promises'],
  importNames: ['mkdtemp', 'mkdtempSync'],
  message: 'Use createTempDir() from tests/support/temp-dir.ts.',
}

const noGlobalTemporal = {
  name: 'Temporal',
  message: "Import it from 'temporal-polyfill', because Homebrew's and conda-forge's builds of Node lack it.",
}

/** ESLint's recommended rules, minus the ones that the compiler already enforces. */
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

/** typescript-eslint's recommended rules. */
const typescriptRules = [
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

const typeAwareRules = [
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
  // Without a comparator, numbers are sorted as strings.
  'typescript/require-array-sort-compare',
  ...unsafe,
]

const setLevel = (names: readonly string[], level: 'error' | 'off'): DummyRuleMap =>
  Object.fromEntries(names.map((name) => [name, level]))

/** An override replaces a rule's options instead of merging them, so each list has to repeat the global bans. */
const banned = ({ rules, syntax }: Bans): DummyRuleMap => ({
  ...rules,
  'peerlab/no-restricted-syntax': ['error', ...globalBans, ...syntax],
})

const deterministicRules = (layer: 'engine' | 'lab'): DummyRuleMap => ({
  ...banned(determinism(layer)),
  'typescript/no-require-imports': 'off', // Our own ban on require has a more helpful message.
})

export default defineConfig({
  options: { typeAware: true, reportUnusedDisableDirectives: 'error' },
  plugins: ['typescript', 'import'],
  jsPlugins: ['./tools/lint/plugin.ts'],
  categories: { correctness: 'off' },
  // oxlint doesn't parse Vue templates, so tools/lint/template-imports.ts checks the import direction in .vue files.
  ignorePatterns: [
    '**/dist/',
    '**/coverage/',
    '**/.slidev/',
    'tests/released/*/',
    'tests/new-module/',
    'cli/setup/init/new-module/',
  ],
  rules: {
    ...setLevel(recommended, 'error'),
    'import/no-cycle': ['error', { ignoreTypes: false }],
    'peerlab/import-direction': 'error',
    'peerlab/no-restricted-syntax': ['error', ...globalBans],
    'max-lines': ['error', 400],
    eqeqeq: 'error',
  },
  overrides: [
    {
      files: ['**/*.ts'],
      rules: {
        ...setLevel(typescriptRules, 'error'),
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
      // oxlint can't resolve the types of the Vue components that decks import.
      files: ['**/*.ts'],
      excludeFiles: [`${globFor('vue')}/**`],
      rules: {
        ...setLevel(typeAwareRules, 'error'),
        'typescript/switch-exhaustiveness-check': ['error', { considerDefaultExhaustiveForUnions: true }],
      },
    },
    { files: [`${globFor('node')}/**`], rules: { 'no-restricted-globals': ['error', noGlobalTemporal] } },
    { files: ['**/*.vue'], rules: { eqeqeq: ['error', 'always', { null: 'ignore' }] } },
    {
      files: [`${globFor('pages')}/**`, '{labs,solutions}/**', 'cli/present/build/page-script/**'],
      excludeFiles: [messageBoard],
      rules: { 'peerlab/browser-support': 'error' },
    },
    {
      files: [`${globFor('shipped')}/**`, 'tools/**'],
      // Threefry is written with one round per line.
      excludeFiles: ['engine/core/counter-hash.ts', 'engine/judging/**', 'apps/practice/{checks,failure}/**'],
      rules: { 'peerlab/plain-statements': 'error' },
    },
    // Tests establish the shape of untyped values through their assertions.
    { files: ['tests/**'], rules: setLevel(unsafe, 'off') },
    {
      files: ['tests/**'],
      excludeFiles: ['tests/support/temp-dir.ts'],
      rules: { 'no-restricted-imports': ['error', { patterns: [noOwnTempDir] }] },
    },
    {
      files: ['tests/**'],
      excludeFiles: [
        '**/*.{slow,sampled,release}.*',
        'tests/{e2e,languages}/**',
        'tests/cli/class/platforms/platforms.ts',
      ],
      rules: { 'peerlab/no-symlinks-on-windows': 'error' },
    },
    {
      files: ['tests/**/*.test.ts'],
      excludeFiles: ['**/*.{dom,isolated}.test.ts'],
      rules: banned({ rules: {}, syntax: [noModuleReset] }),
    },
    // The grader is exempt because it awaits code that may run in another process.
    {
      files: ['engine/**/*.ts'],
      excludeFiles: [
        'engine/judging/*.ts',
        'engine/judging/history/*.ts',
        'engine/judging/search/*.ts',
        'engine/testing/report-failure.ts',
      ],
      rules: deterministicRules('engine'),
    },
    {
      files: ['labs/**/*.ts', 'solutions/**/*.ts'],
      excludeFiles: [
        'labs/*/contract/**',
        'labs/**/*.test.ts',
        'solutions/*/{mistakes,valid-designs,opponents}.ts',
        messageBoard,
      ],
      rules: deterministicRules('lab'),
    },
    // Known-wrong solutions are a flat table, which grows with the number of rules in a lab.
    { files: ['solutions/*/mistakes.ts'], rules: { 'max-lines': 'off' } },
    // Starter files declare parameters and fields that the student hasn't used yet.
    { files: ['labs/**/*.ts'], rules: setLevel(['no-unused-vars', 'no-unused-private-class-members'], 'off') },
    {
      files: [
        'tests/{engine,published}/**/*.ts',
        'tests/labs/*/**/*.ts',
        'engine/judging/*.ts',
        'engine/judging/history/*.ts',
        'engine/judging/search/*.ts',
        'labs/*/contract/**/*.ts',
      ],
      rules: banned({ ...noWallClock, syntax: [...noWallClock.syntax, noModuleReset] }),
    },
    {
      // The tools that load these files require a default export.
      files: [
        '**/*.config.{ts,mts,js}',
        'slides/**/setup/**/*.ts',
        'slides/stubs/*/index.js',
        '**/*.d.ts',
        'tools/lint/plugin.ts',
      ],
      rules: { 'peerlab/no-restricted-syntax': ['error', ...globalBans.slice(1)] },
    },
  ],
})
