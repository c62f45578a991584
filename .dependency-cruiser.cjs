// The table of rooms in docs/architecture.md, checked: a room may import only what its row allows.
const test = '\\.(test|fixture)\\.tsx?$|(^|/)testing/';

/** Files of build/ that are started, by npm, another program or by hand, and so are imported by nobody. */
const { scripts } = require('./package.json');
const started = [
  ...Object.values(scripts).flatMap((script) => script.match(/\bbuild\/[\w./-]+\.(ts|mjs)\b/g) ?? []),
  // Vitest, electron-builder, and whoever changes the icons.
  'build/bundle.ts',
  'build/vitest.ts',
  'build/test-build.ts',
  'build/package/hooks.mjs',
  'build/icon-sheet.ts',
  // Processes of their own, by path.
  'build/mutants/hunter.ts',
  'build/shots/ahead.mjs',
];
const entries = started.map((path) => `^${path.replaceAll('.', '\\.')}$`);

/** A rule that forbids a room to import anything of ours but the named paths. */
const room = (name, from, allowed) => ({
  name: `room-${name}`,
  severity: 'error',
  from: { path: from, pathNot: test },
  to: { path: '^(electron|renderer|shared|build)/', pathNot: [from, ...allowed] },
});

/** A rule that forbids a room to import packages but the named ones. */
const packages = (name, from, allowed) => ({
  name: `packages-${name}`,
  severity: 'error',
  from: { path: from, pathNot: test },
  to: { dependencyTypes: ['npm', 'npm-dev', 'core'], pathNot: allowed.length ? allowed : ['^$'] },
});

const domain = '^shared/domain/';
const contract = '^shared/contract/';
const words = '^shared/words/';
const transfer = '^shared/transfer/';
const csv = '^shared/transfer/csv\\.ts$';
const raft = '^electron/raft/';
const raftTypes = '^electron/raft/types\\.ts$';
const storage = '^electron/storage/';
const links = '^electron/links/';
const rations = '^electron/rations/';
const replica = '^electron/replica/';
const membership = '^electron/membership/';
const roster = '^electron/membership/(roster/|asides\\.ts$)';
const discovery = '^electron/discovery/';
const files = '^electron/storage/files\\.ts$';
const certificates = '^electron/x509\\.ts$';
const cards = '^electron/network-cards\\.ts$';
const logging = '^electron/logging/';
const metrics = '^electron/metrics/';
const viewer = '^electron/viewer/';
const address = '^electron/links/(address|types)\\.ts$';
const flags = '^electron/flags\\.ts$';
const fileTrouble = '^electron/file-trouble\\.ts$';
const diskWait = '^electron/disk-wait\\.ts$';
const beside = '^electron/write-beside\\.ts$';
const api = '^electron/workstation-interface\\.ts$';

module.exports = {
  forbidden: [
    {
      name: 'no-circular',
      severity: 'error',
      from: {},
      to: { circular: true },
    },
    {
      name: 'no-orphans',
      severity: 'error',
      from: { orphan: true, path: '^(electron|renderer|shared)/', pathNot: ['\\.d\\.ts$', test] },
      to: {},
    },
    {
      // `no-orphans` finds only what imports nothing either.
      name: 'no-tool-that-nobody-uses',
      severity: 'error',
      from: {},
      module: { path: '^build/', pathNot: [...entries, test], numberOfDependentsLessThan: 1 },
    },
    {
      name: 'tests-stay-outside',
      severity: 'error',
      from: { pathNot: ['^build/', test] },
      to: { path: '(^|/)testing/|\\.test\\.tsx?$' },
    },
    {
      name: 'electron-only-on-the-desk',
      severity: 'error',
      from: { pathNot: '^electron/desktop/' },
      to: { path: '^electron$|node_modules/electron/' },
    },
    room('domain', domain, []),
    packages('domain', domain, ['node_modules/zod/']),
    room('words', words, []),
    packages('words', words, ['node_modules/i18next/']),
    room('contract', contract, [domain, words]),
    packages('contract', contract, ['node_modules/zod/']),
    room('transfer', transfer, [domain, contract, words]),
    packages('transfer', transfer, ['node_modules/(zod|csv-parse|csv-stringify)/']),
    room('raft', raft, []),
    packages('raft', raft, []),
    room('storage', storage, [raftTypes, contract]),
    room('logging', logging, []),
    room('rations', rations, []),
    room('links', links, [logging, raftTypes, contract, rations]),
    room('discovery', discovery, [cards]),
    packages('discovery', discovery, [
      'node_modules/(mdns-js|dns-js|dns-packet|zod)/',
      '^(node:)?(crypto|dgram|events|os)$',
    ]),
    room('membership', membership, [raftTypes, links, domain, contract, files, certificates]),
    room('replica', replica, [raft, storage, links, domain, contract, roster]),
    room('metrics', metrics, [contract, '^electron/replica/meters\\.ts$']),
    packages('metrics', metrics, ['node_modules/prom-client/', '^(node:)?(perf_hooks|fs)$']),
    room('viewer', viewer, [logging, contract, domain, words, transfer, api]),
    room('http', '^electron/http/', [
      logging,
      contract,
      domain,
      words,
      transfer,
      viewer,
      api,
      files,
      certificates,
      cards,
      rations,
    ]),
    room('desktop', '^electron/desktop/', [
      logging,
      contract,
      domain,
      words,
      viewer,
      api,
      beside,
      diskWait,
      rations,
      fileTrouble,
    ]),
    room('cli', '^electron/cli/', [domain, contract, words, flags, address, beside, fileTrouble]),
    packages('cli', '^electron/cli/', [
      'node_modules/(commander|zod|uqr)/',
      '^(node:)?(crypto|fs|http|readline|timers|util)(/promises)?$',
      '^(node:)?stream/consumers$',
    ]),
    room('renderer', '^renderer/', [contract, domain, words, csv]),
    {
      name: 'renderer-runs-in-a-browser',
      severity: 'error',
      from: { path: '^renderer/', pathNot: test },
      to: { dependencyTypes: ['core'] },
    },
  ],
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
