import reactHooks from 'eslint-plugin-react-hooks';
import tseslint from 'typescript-eslint';

export default tseslint.config(
  { ignores: ['dist/', '.electron/', 'node_modules/', '.demo/', '**/*.mjs', '**/*.cjs', 'eslint.config.js'] },
  ...tseslint.configs.strictTypeChecked,
  {
    languageOptions: { parserOptions: { projectService: true, tsconfigRootDir: import.meta.dirname } },
    rules: {
      eqeqeq: 'error',
      '@typescript-eslint/consistent-type-imports': 'error',
      '@typescript-eslint/switch-exhaustiveness-check': [
        'error',
        { considerDefaultExhaustiveForUnions: true },
      ],
      '@typescript-eslint/restrict-template-expressions': [
        'error',
        { allowNumber: true, allowBoolean: true },
      ],
      '@typescript-eslint/no-confusing-void-expression': [
        'error',
        { ignoreArrowShorthand: true, ignoreVoidReturningFunctions: true },
      ],
      '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_', ignoreRestSiblings: true }],
      'no-restricted-syntax': [
        'error',
        {
          selector: "MemberExpression[property.name='dangerouslySetInnerHTML']",
          message: 'User text is never HTML.',
        },
        {
          selector: "JSXAttribute[name.name='dangerouslySetInnerHTML']",
          message: 'User text is never HTML.',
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
);
