// The layer rules, checked by `npm run lint`. See docs/development/architecture.md.

const TEST_CODE = '\\.(test|fixture)\\.tsx?$|/testing/|^(electron|renderer)/test/';
const ENTRY_POINTS = '^electron/(main|start|headless|cli|bin)\\.ts$';

/** The folders of electron/, highest row first. A folder imports only from lower rows. */
const ROWS = [
  ['cli'],
  ['node'],
  ['stores'],
  ['notifications'],
  ['printers'],
  ['files'],
  ['cluster'],
  ['http', 'desktop'],
  ['api'],
  ['platform'],
];

/** The parts that assemble a workstation, highest first. Each may import the later ones and every module. */
const COMPOSITION = [
  'cli/demo',
  'node',
  'node/config',
  'node/backup',
  'node/recovery',
  'node/upgrade',
  'node/data-dir',
  'cluster/service',
];

/** The other parts, and what each may import from electron/ besides platform/. */
const MODULES = {
  cli: [
    'node/backup/checksum',
    'node/upgrade/folder-format',
    'printers/simulator',
    'files/models',
    'files/slicer',
    'files/usage',
    'cluster/storage/data-directory',
    'cluster/transport/address',
    'cluster/transport/types',
  ],
  'node/metrics': ['cluster/replica/metrics'],
  stores: [
    'api',
    'notifications/sender',
    'printers/drivers/driver',
    'printers/drivers/http',
    'cluster/secrets',
  ],
  notifications: [
    'api',
    'printers/drivers/address',
    'printers/drivers/http',
    'cluster/secrets',
    'cluster/transport/channel',
  ],
  printers: [
    'api',
    'printers/drivers',
    'printers/cameras',
    'files/slicer',
    'files/usage',
    'cluster/transport/channel',
  ],
  'printers/cameras': ['printers/drivers'],
  'printers/discovery': ['cluster/discovery', 'printers/drivers'],
  'printers/drivers': ['cluster/discovery/packet-check'],
  'printers/simulator': ['printers/drivers/[^/]+/simulator', 'files/slicer'],
  'printers/drivers/[^/]+/simulator': ['printers/simulator', 'files/slicer'],
  'files/folder': ['api', 'files/library', 'files/slicer'],
  'files/library': ['api', 'files/models', 'files/slicer', 'files/usage', 'cluster/transport/channel'],
  'files/models': ['files/slicer', 'files/usage/picture'],
  'files/slicing': ['api', 'files/library', 'files/models', 'files/slicer', 'files/usage'],
  'files/templates': ['api', 'files/library', 'files/models', 'files/slicer', 'files/slicing'],
  'files/slicer': [],
  'files/usage': ['api', 'files/slicer'],
  'cluster/secrets': ['api', 'cluster/membership/identity/permissions', 'cluster/transport/channel'],
  'cluster/replica': ['cluster/raft', 'cluster/storage', 'cluster/transport', 'cluster/membership/roster'],
  'cluster/membership': ['cluster/raft/types', 'cluster/transport'],
  'cluster/discovery': [],
  'cluster/transport': ['cluster/raft/types'],
  'cluster/storage': ['cluster/raft/types', 'cluster/raft/provisional'],
  http: ['api', 'http/auth'],
  'http/auth': ['api'],
  desktop: ['api'],
  'desktop/launch': [],
  api: [],
};

/** The modules that know nothing of a shop's records. They may import only the contract from shared/. */
const CONTRACT_ONLY = [
  'node/metrics',
  'printers/cameras',
  'cluster/discovery',
  'cluster/transport',
  'cluster/storage',
  'desktop/launch',
];

const LEAVES = ['cluster/raft', 'platform/logging', 'platform/rate-limit'];
const PARTS = [...COMPOSITION, ...Object.keys(MODULES), 'platform', ...LEAVES];

/** The features in shared/domain/, highest row first. A feature imports logic only from lower rows. */
const DOMAIN_ROWS = [
  ['bookkeeping', 'buying', 'notifications', 'undo'],
  ['templates'],
  ['slicing'],
  ['detector', 'folder', 'stores'],
  ['costing'],
  ['orders', 'power', 'spoolman'],
  ['inventory'],
  ['catalogue'],
  ['dispatch'],
  ['printers'],
  ['spools'],
  ['prints'],
  ['slots'],
  ['journal'],
  ['preflight'],
  ['ejection', 'jobs'],
  ['parts'],
  ['machines'],
  ['filaments', 'files', 'maintenance'],
  ['secrets', 'settings'],
  ['access', 'activity'],
  ['state'],
];

/** The files directly in shared/domain/ that are above every feature. The others are the foundation, below them all. */
const DOMAIN_COMPOSITION = ['apply', 'commands', 'command-access', 'omit-defaults'];

const DOMAIN_FOUNDATION = `^shared/domain/(?!(?:${DOMAIN_COMPOSITION.join('|')})\\.ts$)[^/]+$`;
const DOMAIN_SCHEMA = '^shared/domain/[^/]+/(?:[^/]+-|)schema\\.ts$';

const inElectron = (paths) => paths.map((path) => `electron/${path}`);
const folderOrFile = (path) => `^${path}(/|\\.ts$)`;

/** Restricts a folder's imports of project code to itself, `allowed` and shared/lib/. */
const layer = (folder, allowed) => ({
  name: `layer:${folder}`,
  from: { path: `^${folder}/`, pathNot: TEST_CODE },
  to: {
    path: '^(electron|renderer|shared|build)/',
    pathNot: [folder, 'shared/lib', ...allowed].map(folderOrFile),
  },
});

/** Matches a part of electron/, but not the parts inside it. */
function partOnly(part) {
  const inner = PARTS.filter((other) => other.startsWith(`${part}/`));
  return inner.map((other) => `(?!${other}/)`).join('') + part;
}

/** Like `layer`, for a part of electron/. Everything in `allowed` is relative to that folder. */
const part = (name, allowed, shared) => ({
  ...layer(`electron/${partOnly(name)}`, [...inElectron(allowed.map(partOnly)), 'electron/platform', shared]),
  name: `layer:electron/${name}`,
});

/** Keeps a folder free of Node's modules and of all packages except `allowed`. */
const pure = (folder, allowed) => ({
  name: `pure:${folder}`,
  from: { path: `^${folder}/`, pathNot: TEST_CODE },
  to: { dependencyTypes: ['npm', 'npm-dev', 'core'], pathNot: `node_modules/(${allowed.join('|')})/` },
});

/** Forbids files that match `path` but not `pathNot`, however many dependents they have. */
const misplaced = (name, path, pathNot) => ({
  name,
  from: {},
  module: { path, pathNot, numberOfDependentsLessThan: 100 },
});

const inDomain = (paths) => paths.map((path) => folderOrFile(`shared/domain/${path}`));

/** Restricts the domain imports of some files to types, schemas, the foundation and `allowed`. */
const domainLayer = (name, path, allowed) => ({
  name: `domain:${name}`,
  from: { path, pathNot: TEST_CODE },
  to: {
    path: '^shared/domain/',
    pathNot: [DOMAIN_SCHEMA, DOMAIN_FOUNDATION, ...inDomain(allowed)],
    dependencyTypesNot: ['type-only'],
  },
});

const rules = [
  { name: 'no-circular', from: {}, to: { circular: true } },
  {
    name: 'no-orphans',
    from: {
      orphan: true,
      path: '^(electron|renderer|shared)/',
      pathNot: ['\\.d\\.ts$', '/clock-preload\\.ts$', TEST_CODE],
    },
    to: {},
  },
  { name: 'no-test-code-in-product', from: { pathNot: ['^build/', TEST_CODE] }, to: { path: TEST_CODE } },
  {
    name: 'electron-only-in-desktop',
    from: { pathNot: '^electron/(test/)?desktop/(?!launch/)' },
    to: { path: '^electron$|node_modules/electron/', pathNot: '\\.json$' },
  },

  misplaced('electron-file-outside-a-layer', '^electron/', [
    ENTRY_POINTS,
    `^electron/(${[...ROWS.flat(), 'test'].join('|')})/`,
  ]),
  misplaced('electron-file-outside-a-part', '^electron/(cluster|files)/', [
    `^electron/(${PARTS.join('|')})/`,
  ]),
  misplaced('domain-feature-in-no-row', '^shared/domain/[^/]+/', [
    `^shared/domain/(${[...DOMAIN_ROWS.flat(), 'testing'].join('|')})/`,
  ]),
  misplaced('renderer-file-outside-a-layer', '^renderer/', [
    '^renderer/(main\\.tsx|css\\.d\\.ts)$',
    '^renderer/(shell|features|components|store|net|lib|styles|test)/',
  ]),
  misplaced('system-test-outside-test-folder', '\\.(system|real|desktop|browser|e2e)\\.test\\.ts$', [
    '^(electron/test|renderer/test|build)/',
  ]),

  layer('shared/lib', []),
  layer('shared/domain', []),
  layer('shared/i18n', []),
  // A migration must mean the same in every later build, so it imports no live rules, not even their types.
  layer('shared/migrations', []),
  layer('shared/sample', ['shared/domain']),
  layer('shared/drivers', ['shared/domain', 'shared/i18n']),
  layer('shared/contract', [
    'shared/domain',
    'shared/drivers',
    'shared/i18n',
    'shared/dispatch/answers',
    'shared/attention/plan',
  ]),
  layer('shared/dispatch', ['shared/domain', 'shared/i18n', 'shared/contract']),
  layer('shared/attention', ['shared/domain', 'shared/i18n', 'shared/contract', 'shared/dispatch']),
  layer('shared/reports', ['shared/domain', 'shared/i18n', 'shared/contract']),
  layer('shared/transfer', ['shared']),
  pure('shared/lib', []),
  pure('shared/domain', ['zod', 'jsep']),
  pure('shared/i18n', ['i18next', '@internationalized/date']),
  pure('shared/migrations', []),
  pure('shared/drivers', []),
  pure('shared/sample', []),
  pure('shared/contract', ['zod']),
  pure('shared/dispatch', ['@internationalized/date']),
  pure('shared/attention', ['zod']),
  pure('shared/reports', ['@internationalized/date']),
  pure('shared/transfer', ['zod', 'csv-parse', 'csv-stringify', 'fflate']),

  ...DOMAIN_ROWS.flatMap((row, index) =>
    row.map((feature) =>
      domainLayer(feature, inDomain([feature]), [feature, ...DOMAIN_ROWS.slice(index + 1).flat()]),
    ),
  ),
  domainLayer('foundation', DOMAIN_FOUNDATION, []),
  domainLayer('schema', DOMAIN_SCHEMA, []),
  {
    // Without a draft, even as a type, a schema cannot grow into a rule that every feature could call.
    name: 'domain-schema-has-no-rules',
    from: { path: DOMAIN_SCHEMA },
    to: { path: inDomain(['handler', 'state']) },
  },

  ...ROWS.flatMap((row, index) =>
    row.map((folder) => layer(`electron/${folder}`, ['shared', ...inElectron(ROWS.slice(index + 1).flat())])),
  ),
  ...COMPOSITION.map((name, index) =>
    part(name, [...COMPOSITION.slice(index), ...Object.keys(MODULES), 'cluster/raft'], 'shared'),
  ),
  ...Object.entries(MODULES).map(([name, allowed]) =>
    part(name, allowed, CONTRACT_ONLY.includes(name) ? 'shared/contract' : 'shared'),
  ),
  ...LEAVES.map((name) => layer(`electron/${name}`, [])),
  pure('electron/cluster/raft', []),

  layer('renderer', [
    'shared/attention',
    'shared/contract',
    'shared/dispatch',
    'shared/domain',
    'shared/drivers',
    'shared/i18n',
    'shared/reports/period',
    'shared/transfer/csv',
    // The table of listings and the answers form follow each choice at once, so the window matches names itself.
    'shared/transfer/listings/(match|part-names|commands|seen|batch)',
  ]),
  {
    name: 'shared-ui-imports-no-feature',
    from: { path: '^renderer/(components|store|net|lib)/', pathNot: TEST_CODE },
    to: { path: '^renderer/(features|shell)/' },
  },
  {
    name: 'no-node-in-renderer',
    from: { path: '^renderer/', pathNot: TEST_CODE },
    to: { dependencyTypes: ['core'] },
  },
];

module.exports = {
  forbidden: rules.map((rule) => ({ severity: 'error', ...rule })),
  options: {
    doNotFollow: { path: 'node_modules' },
    exclude: { path: '^dist/' },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    enhancedResolveOptions: {
      extensions: ['.ts', '.tsx', '.js', '.mjs', '.json'],
      exportsFields: ['exports'],
      conditionNames: ['import', 'node', 'default', 'types'],
    },
  },
};
