// The rules that need types are in .oxlintrc.json, because oxlint runs them in a tenth of the time.
import reactHooks from 'eslint-plugin-react-hooks';
import tseslint from 'typescript-eslint';

/** A later `no-restricted-syntax` entry replaces an earlier one, so each must include these. */
const RESTRICTED_SYNTAX = [
  {
    selector:
      ":matches(MemberExpression[property.name='dangerouslySetInnerHTML'], JSXAttribute[name.name='dangerouslySetInnerHTML'])",
    message: 'User text is never HTML.',
  },
  {
    selector:
      'VariableDeclarator[id.type=ArrayPattern]:matches([init.type=ArrayExpression], [init.expression.type=ArrayExpression]):not([init.elements.0.type=SpreadElement])',
    message: 'Declare each variable in a statement of its own.',
  },
  {
    selector:
      'VariableDeclarator[id.type=ObjectPattern][init.type=ObjectExpression]:not([init.properties.0.type=SpreadElement])',
    message: 'Declare each variable in a statement of its own.',
  },
  {
    selector: 'AssignmentExpression[left.type=ArrayPattern][right.type=ArrayExpression]',
    message: 'Assign each variable in a statement of its own.',
  },
  {
    // JSX has no other way to write a computed attribute.
    selector:
      ':matches(SpreadElement, JSXSpreadAttribute) > :matches(ArrayExpression, ObjectExpression):not([properties.0.computed=true])',
    message: 'Write the members in place instead of spreading a literal.',
  },
  {
    selector: 'VariableDeclarator[id.name=/^(SECOND_MS|MS_PER_SECOND|(MINUTE|HOUR|DAY)(_MS)?)$/]',
    message: 'Import the units of time from #shared/lib/time.ts.',
  },
];

export default tseslint.config(
  {
    ignores: [
      'dist/',
      '.electron/',
      'node_modules/',
      '.demo/',
      '.shots/',
      '**/*.mjs',
      '**/*.cjs',
      'eslint.config.js',
    ],
  },
  ...tseslint.configs.strict,
  {
    rules: {
      eqeqeq: 'error',
      '@typescript-eslint/consistent-type-imports': 'error',
      '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_', ignoreRestSiblings: true }],
      'no-restricted-syntax': ['error', ...RESTRICTED_SYNTAX],
      'no-sequences': ['error', { allowInParentheses: false }],
      'one-var': ['error', 'never'],
      'no-restricted-imports': [
        'error',
        {
          patterns: [
            {
              regex: '^(\\.\\./)+(shared|electron|renderer|build)/',
              message: 'Import from another top-level folder as #shared/…, #electron/… and so on.',
            },
          ],
        },
      ],
    },
  },
  {
    // Deterministic modules: clocks or randomness would make replicas diverge.
    files: ['shared/domain/**/*.ts', 'electron/cluster/raft/**/*.ts'],
    ignores: ['**/*.test.ts'],
    rules: {
      'no-restricted-globals': [
        'error',
        ...[
          'Date',
          'performance',
          'process',
          'setTimeout',
          'setInterval',
          'setImmediate',
          'queueMicrotask',
          'crypto',
          'console',
          'fetch',
          'Buffer',
        ].map((name) => ({
          name,
          message: 'This module is pure: inject time, randomness and effects.',
        })),
      ],
      'no-restricted-properties': [
        'error',
        { object: 'Math', property: 'random', message: 'This module is pure: inject randomness.' },
      ],
    },
  },
  {
    // Also ban behaviour that varies between runtimes. Search is exempt because it writes no records.
    files: ['shared/domain/**/*.ts', 'electron/cluster/membership/roster/**/*.ts'],
    ignores: [
      '**/*.test.ts',
      '**/testing/**',
      'shared/domain/letter-case.ts',
      'shared/domain/jobs/search.ts',
    ],
    rules: {
      'no-restricted-syntax': [
        'error',
        ...RESTRICTED_SYNTAX,
        {
          selector:
            'MemberExpression[property.name=/^(to(Locale)?(Lower|Upper)Case|localeCompare|normalize)$/]',
          message: "This depends on the runtime's Unicode tables: see shared/domain/letter-case.ts.",
        },
      ],
    },
  },
  {
    files: ['renderer/**/*.tsx', 'renderer/**/*.ts'],
    ...reactHooks.configs.flat['recommended-latest'],
  },
  {
    // The decoder indexes arrays in every line, within bounds that the standard sets.
    files: ['**/*.test.ts', '**/*.test.tsx', 'electron/printers/cameras/h264/**'],
    rules: { '@typescript-eslint/no-non-null-assertion': 'off' },
  },
  {
    // The decoder lays its variables out as the standard's equations do.
    files: ['electron/printers/cameras/h264/**'],
    rules: { 'one-var': 'off' },
  },
  {
    files: ['shared/lib/time.ts'],
    rules: { 'no-restricted-syntax': 'off' },
  },
);
