/** Every intended difference between what a release had and what today's build makes of it. */
import { isDeepStrictEqual } from 'node:util';
import { FIGURES } from '#shared/domain/jobs/schema.ts';
import { isScaled, type Part } from '#shared/domain/parts/schema.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import {
  andMore,
  ANY,
  compare,
  derived,
  type Difference,
  dropped,
  renamed,
  set,
  unchecked,
  without,
} from './compare.ts';
import type { Fields, Fixture } from './fixtures.ts';

/** By table, such as `jobs`, which also covers its archive and the answer to `/jobs`. A path covers only the answer. */
type Differences = Readonly<Record<string, readonly Difference[]>>;

const withoutExtension = ({ name }: Fields) => String(name).replace(/\.(gcode|ufp)(\.3mf)?/, '');

/** Every plate got a part, and parts took over from files. `format-8.gate.sim.test.ts` checks what is left unchecked. */
function after8({ stored, at }: Fixture): Differences {
  const parts = stored?.records['parts'] ?? [];
  /** A part was a plate in one colour. Those of a plate have become one. */
  const groupOf = (id: unknown) => {
    const { fileId, plateIndex } = parts.find((part) => part['id'] === id) ?? {};
    return parts.filter((part) => part['fileId'] === fileId && part['plateIndex'] === plateIndex);
  };
  const keptPart = (id: unknown) => groupOf(id)[0]?.['id'];
  const isMerged = ({ id }: Fields) => keptPart(id) !== id;
  const partOfPlate = ({ part, fileId }: Fields) => keptPart(part) ?? (fileId === null ? null : ANY);
  const total = (list: unknown, field: string) => sumBy(list as Record<string, number>[], field);
  return {
    parts: [
      ...['fileId', 'plateIndex', 'colour', 'material', 'weightMg', 'counted'].map(dropped),
      ...['name', 'plates'].map(unchecked),
      set('distinct', false),
      set('model', null),
      set('unreviewed', false),
      derived('mergedInto', (part) => (isMerged(part) ? keptPart(part['id']) : null)),
      derived(
        'stock',
        (part) => (entries: unknown) =>
          total(entries, 'quantity') === (isMerged(part) ? 0 : total(groupOf(part['id']), 'stock')),
      ),
      andMore,
    ],
    '/parts': [without(isMerged)],
    counters: [derived('next', ({ id, next }) => (id === 'parts' ? ANY : next))],
    products: [
      ...['fileId', 'plateIndex', 'material', 'colour'].map((field) => unchecked(`parts.${field}`)),
      derived('parts.part', partOfPlate),
      set('colours', []),
    ],
    orders: [
      ...['lines', 'items'].flatMap((list) => [
        dropped(`${list}.weightMg`),
        derived(`${list}.name`, withoutExtension),
        derived(`${list}.part`, partOfPlate),
      ]),
      unchecked('items.held'),
      set('source', null),
      set('declineReason', null),
    ],
    // The forecast now counts on a printer that is offline.
    '/orders': [unchecked('approximate'), unchecked('obstacle')],
    jobs: [
      dropped('alternateFiles'),
      derived('name', ({ fileId, file }) => (fileId === null ? file : ANY)),
      derived('stockKey', ({ part, order }) => (part !== null && order === null ? ANY : null)),
      derived('part', partOfPlate),
      derived('namedPlate', ({ fileId, plateIndex }) => (fileId === null ? null : { fileId, plateIndex })),
      derived('runningParts', ({ running, partsPerPlate }) => Number(running) * Number(partsPerPlate)),
      set('unreserved', false),
      set('heldBy', null),
    ],
    prints: [
      dropped('reports.last'),
      dropped('reports.closesAt'),
      derived('madeOf', ({ fileId }) => (fileId === null ? null : ANY)),
      set('stoppedAtEnd', false),
      set('withoutSpool', []),
      set('substitute', false),
    ],
    '/prints': [
      derived('name', ({ name, fileId }) => (fileId === null ? name : ANY)),
      // The ending that is booked on opening brings its run's id.
      derived('run.runId', ({ runId, recordedAt }) => (Number(recordedAt) >= at ? ANY : runId)),
    ],
    // A file is scanned again for its objects, which draws a picture for a plate that has none.
    '/files': [
      derived('plates.thumbnail', ({ thumbnail }) => thumbnail === true || ANY),
      derived('thumbnails', ({ thumbnails }) => ((thumbnails as unknown[]).length > 0 ? thumbnails : ANY)),
    ],
    spools: [dropped('weighedPrints'), set('loadedAt', null)],
    printers: [
      derived('connection.shown', ({ lastRun }) => {
        if (typeof lastRun !== 'string') return null;
        const [runId, file] = lastRun.split('\n').map((text) => text || null);
        return lastRun === '' ? 'nothing' : { runId, file };
      }),
      dropped('connection.lastRun'),
      derived('connection.cameraQuerySecretName', ({ cameraUrl }) => (cameraUrl === null ? undefined : ANY)),
      derived(
        'connection.cameraUrl',
        ({ cameraUrl }) => (cameraUrl as string | null)?.replace(/\?.+/, '?***') ?? null,
      ),
      dropped('unclaimed'),
      set('ejectSeconds', { file: null, snippet: null }),
      set('stated', []),
    ],
    files: [set('acceptedAsWhole', false), set('profile', null), set('mesh', null)],
    settings: [set('markupPercent', 100)],
    // A camera's query has become a secret.
    secrets: [andMore],
    outbox: [derived('event.data.job.name', ({ file }) => file)],
    seenFiles: [set('plates', [])],
    // Models are imported now.
    watchedFolders: [
      derived('rejected', ({ rejected }) =>
        (rejected as Fields[]).filter(({ reason }) => reason !== 'notSliced'),
      ),
    ],
    activity: [derived('converted', (activity) => (Number(activity['at']) < at ? true : undefined))],
    '/activity': [derived('note', (activity) => (Number(activity['at']) < at ? activity['note'] : ANY))],
  };
}

/** Positions no longer follow the clock, so their counter goes on above every time. */
const newPositions: Difference = {
  paths: [],
  apply: (counters) =>
    [
      ...(counters as Fields[]).filter(({ id }) => !String(id).startsWith('position')),
      { id: 'position', next: 1e13 },
    ].sort((a, b) => String(a.id).localeCompare(String(b.id))),
};

/** Weights, and the rows' order and amounts, are compared. `migrate-books.test.ts` checks the shares and the marks. */
const ROWS = [
  ...['latest', 'report'].map((field) => dropped(`rows.${field}`)),
  ...['from', 'includes', 'doubt'].map((field) => unchecked(`rows.${field}`)),
];

/** They are no longer stored. A job is compared as `viewJob` shows it, so they must have kept their values. */
const COMPUTED_FIGURES: Difference = {
  paths: [...FIGURES, 'weightMg', 'material', 'colour', 'spool'],
  apply: (jobs) => jobs,
};

const AREA_EDGES = ['FromX', 'ToX', 'FromY', 'ToY'].map((edge) => `clears${edge}Mm`);

const ADJUSTMENTS = ['setupCents', 'discountCents', 'refundedCents'];
const TERMS = ['currency', 'feeCents', 'taxPercent', 'leadDays', 'expiresAt'];
const SALES_FIELDS = [...ADJUSTMENTS, ...TERMS, 'labourMinutes', 'labourRateCents', 'storeFees'];

const PERSONALISED = / \[personalised \w+\]$/;

const AFTER_12: Differences = {
  counters: [newPositions],
  // The fixtures have sign-in on, and their tokens are the owner's.
  settings: [
    set('labourRateCents', null),
    set('storeFees', []),
    set('taxPercent', 0),
    set('leadDays', 3),
    set('ignoredOptions', []),
    set('rackOrder', []),
    // `migrate-options.test.ts` checks this, and what becomes of aliases and of lines that wait.
    unchecked('ignoredSkus'),
    set('v1Enabled', false),
    set('approvalWaived', false),
  ],
  tokens: [set('person', null)],
  // `format-13/owners.test.ts` checks whose they become.
  filaments: [set('ordered', null)],
  products: [
    dropped('aliasColours'),
    set('options', []),
    set('boughtParts', []),
    set('labourMinutes', 0),
    set('checkPictures', true),
  ],
  parts: [
    set('bought', null),
    set('template', null),
    set('personal', null),
    unchecked('submittedBy'),
    // A scaled part is named after its scale, and its file gets one as drawn. `format-13/scales.test.ts` checks that.
    set('supersededBy', null),
    dropped('plates.scalePercent'),
    derived('name', ({ name, model }) => (model && isScaled({ model } as Part) ? ANY : name)),
    andMore,
  ],
  '/files': [
    derived('part', ({ mesh, part }) =>
      mesh ? (id: unknown) => [part, `${String(part)}-100`].includes(id) : (part ?? ANY),
    ),
  ],
  files: [unchecked('senders'), set('inheritsEjection', false)],
  // A created printer is logged with all its fields.
  activity: [
    'usageFrom',
    'pusherWidthMm',
    'clears',
    ...AREA_EDGES,
    'rejects',
    'submittedBy',
    'bought',
    'supersededBy',
    'boughtParts',
    'checkPictures',
    'template',
    'personal',
    'options',
    'aliasColours',
    'lines',
    'ordered',
    ...SALES_FIELDS,
  ].map((field) => unchecked(`changes.after.${field}`)),
  journals: ROWS,
  ledgers: [...ROWS, set('openingDoubts', []), unchecked('openingWeighing.includes'), andMore],
  spools: [unchecked('weightDoubts')],
  printers: [
    set('usageFrom', 'auto'),
    set('pusherWidthMm', 40),
    derived('clears', ({ selfClearing }) => (selfClearing ? 'assumed' : null)),
    ...AREA_EDGES.map((field) => set(field, null)),
  ],
  prints: [
    dropped('reports'),
    set('span', null),
    set('reportedSpools', []),
    set('chargedByReports', false),
    // `format-13/jobs.test.ts` checks that it is the job's.
    derived('estimateSeconds', ({ estimateSeconds }) => estimateSeconds ?? ANY),
    ...['collectedAt', 'booked'].map(unchecked),
  ],
  '/prints': [unchecked('span')],
  '/stores': [dropped('ignoredSkus')],
  '/orders': [
    dropped('partsFromStock'),
    derived('unknownSkus', ({ unknownSkus }) =>
      (unknownSkus as string[]).map((sku) => sku.replace(PERSONALISED, '')),
    ),
    derived('obstacle.message', ({ code, message }) => (code === 'unknownSku' ? ANY : message)),
    // The fees of a store's order are not known, so its amounts are incomplete, and null where they were 0.
    ...['cost', 'expectedCost', 'margin'].map((field) =>
      derived(field, (order) => {
        const amount = order[field] as Fields;
        const lacksFees =
          /^(?:shopify|etsy|woocommerce):/.test(String(order['externalId'])) &&
          order['state'] !== 'cancelled';
        return lacksFees
          ? { cents: amount['cents'] === 0 ? null : amount['cents'], complete: false }
          : amount;
      }),
    ),
  ],
  stores: [
    dropped('settings.ignoredSkus'),
    renamed('earlier', 'preexistingOrderRefs'),
    renamed('chosen', 'orderRefsToImport'),
  ],
  orders: [
    renamed('source.told', 'readyWrittenBack'),
    ...['fromStock', 'printed', 'spare', 'coming', 'printCost', 'stockCost'].map((field) =>
      dropped(`items.${field}`),
    ),
    ...['fixedCost', 'toSlice'].map((field) => unchecked(`items.${field}`)),
    // What an item left to its plate is written down. `format-13/colours.test.ts` checks that.
    derived('items.material', ({ material }) => material ?? ANY),
    derived('items.colour', ({ colour }) => colour ?? ANY),
    unchecked('items.colours'),
    // A personalised line gets its SKU back, and an empty text in place of the one that was not kept.
    derived('lines.values', ({ sku }) =>
      PERSONALISED.test(String(sku)) ? [{ option: 'Personalisation', value: '', isText: true }] : [],
    ),
    derived('lines.sku', ({ sku }) => (sku as string | null)?.replace(PERSONALISED, '') ?? null),
    set('source.lines.item', null),
    set('rejects', []),
    set('deliveredParts', []),
    ...ADJUSTMENTS.map((field) => set(field, 0)),
    ...TERMS.map((field) => set(field, null)),
    set('fixedCharges', { labour: [], feeCents: null }),
  ],
  jobs: [COMPUTED_FIGURES, unchecked('figures'), set('coveredParts', 0), set('coveredBy', [])],
};

const countOf = (stock: unknown) => sumBy(stock as Record<string, number>[], 'quantity');
const isCondemned = ({ supersededBy, mergedInto }: Fields) => supersededBy !== null && mergedInto === null;
const wasDelivered = ({ deliveredAt }: Fields) => deliveredAt !== null;
const isCancelledSale = (order: Fields) => wasDelivered(order) && order['state'] === 'cancelled';
const priceOf = ({ price }: Fields) => (price as Fields)['cents'];

/** An item's parts are set aside until its order is delivered. `goodParts` in `/orders` shows how many it has after that. */
const itemsOf = (order: Fields) =>
  (order['items'] as Fields[]).map(({ held, fixedCost: _cost, ...item }) => {
    if (order['state'] === 'delivered') return { ...item, allocated: [], shipped: held, replacements: 0 };
    if (!wasDelivered(order)) return { ...item, allocated: held, shipped: [], replacements: 0 };
    const shipped = (stock: unknown) => countOf(stock) === item['wanted'];
    return { ...item, allocated: ANY, shipped, replacements: ANY };
  });

/** The log of an order gains its new fields, and a delivery may be logged as its shipment. */
function loggedOrder(change: Fields): Fields {
  const isDelivery = 'deliveredAt' in ((change['before'] ?? {}) as Fields);
  const changed = [
    ...(isDelivery ? ['state', 'deliveredAt'] : []),
    ...(change['before'] ? [] : ['refundedCents', 'deliveredAt']),
  ];
  const keeping = (values: unknown) => {
    const kept = values && { ...values, ...Object.fromEntries(changed.map((field) => [field, ANY])) };
    return (actual: unknown) => compare(kept, actual, { mayAdd: true }).length === 0;
  };
  return { ...change, before: keeping(change['before']), after: keeping(change['after']) };
}

/**
 * Deliveries became shipments, and prints lots. The ledger's invariants and each order's income are checked on every
 * fixture, and `format-14/migration.test.ts` checks the rest.
 */
const after13 = ({ name }: Fixture): Differences => ({
  settings: [
    set('purpose', null),
    set('accessHeld', false),
    set('postageCents', null),
    set('packaging', []),
    set('methodsPrintedUnpaid', []),
    set('methodsPaidFirst', []),
    ...['businessName', 'shopAddress', 'taxNumber', 'quoteTerms'].map((field) => set(field, '')),
    set('logo', null),
  ],
  // `format-14/variants.test.ts` checks the products that gain a variant.
  products: [set('variants', []), set('listings', [])],
  stores: [set('readAt', null), set('missed', null)],
  slicings: [set('mix', null)],
  files: [set('approvedVersions', [])],
  // `format-14/slicers.test.ts` checks the programs.
  slicers: [dropped('version'), unchecked('programs'), set('tests', [])],
  jobs: [set('handedOverAt', null)],
  channels: [set('settings.photos', true)],
  // A camera's path has become a secret. `released.gate.sim.test.ts` checks its value.
  secrets: [andMore],
  printers: [
    set('pauseOnAlarm', false),
    dropped('connection.cameraQuerySecretName'),
    derived('connection.cameraPathSecretNames', ({ cameraUrl }) => (cameraUrl === null ? undefined : ANY)),
    derived(
      'connection.cameraUrl',
      ({ cameraUrl }) => (cameraUrl as string | null)?.replace(/\/snapshot.+/, '/***') ?? null,
    ),
  ],
  prints: [
    dropped('booked'),
    dropped('bookedCost'),
    unchecked('outputs'),
    set('slotFilaments', []),
    set('members', []),
    set('watched', false),
    set('alarm', null),
  ],
  parts: [
    ...['printed', 'printCost'].map(dropped),
    ...['lots', 'hasHistory'].map(unchecked),
    set('missing', []),
    set('onHandAtMerge', null),
    set('templateZip', null),
    set('templateColours', null),
    set('samples', []),
    set('adjustments', []),
    derived('scrapped', (part) => (isCondemned(part) ? part['stock'] : [])),
    derived('stock', (part) => (isCondemned(part) ? [] : part['stock'])),
  ],
  orders: [
    {
      ...derived('items', itemsOf),
      paths: ['items.held', 'items.fixedCost', 'items.allocated', 'items.shipped', 'items.replacements'],
    },
    set('lines.discountCents', 0),
    set('lines.cancelled', 0),
    set('shippingCents', 0),
    set('storeRef', null),
    set('terms', null),
    set('work', []),
    set('attachments', []),
    set('acceptedQuote', null),
    derived('needsCheck', (order) => wasDelivered(order) && order['state'] !== 'delivered'),
    derived(
      'shipments',
      (order) => (shipments: Fields[]) =>
        isDeepStrictEqual(
          shipments.map(({ at }) => at),
          wasDelivered(order) ? [order['deliveredAt']] : [],
        ),
    ),
    derived('returns', (order) => (order['needsCheck'] && !isCancelledSale(order) ? ANY : [])),
    derived(
      'refunds',
      (order) => (refunds: Record<string, number>[]) =>
        isCancelledSale(order) || sumBy(refunds, 'cents') === order['refundedCents'],
    ),
    ...['deliveredParts', 'fixedCharges'].map(dropped),
    // Only an answer still has it, and only an answer has a price.
    derived('refundedCents', (order) => order['price'] && order['refundedCents']),
  ],
  '/orders': [
    // An order that was cancelled after its delivery has shipped all its parts, and is refunded in full.
    derived('goodParts', (order) => order[isCancelledSale(order) ? 'wantedParts' : 'goodParts']),
    derived(
      'refundedCents',
      (order) => Number(order['refundedCents']) + (isCancelledSale(order) ? Number(priceOf(order)) : 0),
    ),
    derived('price', (order) =>
      isCancelledSale(order) ? { ...(order['price'] as Fields), cents: 0 } : order['price'],
    ),
    // Costs follow from lots instead of averages. An export has no prints, so its delivered orders keep theirs.
    derived('cost', ({ state, cost }) => (name === 'exports-json' && state === 'delivered' ? cost : ANY)),
    ...['expectedCost', 'margin', 'suggestedPrice'].map(unchecked),
  ],
  // A release lost the extra fields of a spool when it imported its own export.
  '/spools': name === 'exports-json' ? [unchecked('spoolman.extra')] : [],
  activity: [
    derived('changes', ({ changes }) =>
      (changes as Fields[]).map((change) => (change['table'] === 'orders' ? loggedOrder(change) : change)),
    ),
    unchecked('changes.after.pauseOnAlarm'),
    unchecked('changes.after.approvedVersions'),
    unchecked('changes.after.slotFilaments'),
    ...['missing', 'variants', 'listings', 'handedOverAt', 'members', 'templateZip', 'templateColours'].map(
      (field) => unchecked(`changes.after.${field}`),
    ),
    derived(
      'converted',
      ({ converted, changes }) =>
        converted ?? ((changes as Fields[]).some(({ table }) => table === 'orders') ? ANY : undefined),
    ),
  ],
});

/** By released format, what the next one has changed. Add to the last one whenever you extend the migration. */
const AFTER = new Map<number, (fixture: Fixture) => Differences>([
  [8, after8],
  [12, () => AFTER_12],
  [13, after13],
]);

/** A restored shop runs on a new computer, and must not take over printers from the old one. */
const ON_RESTORE: Differences = {
  settings: [set('printerControl', false), set('accessHeld', true)],
  printers: [set('connection.owner', null)],
  files: [set('holders', [])],
  '/printers': [unchecked('connection.owner')],
  '/files': [unchecked('holders')],
  // A release tried its channels at once, whereas they now keep the backup's error until the review.
  '/channels': [unchecked('error')],
};

/** A new job's rank comes from the log's length, which depends on when files are scanned. */
const ON_IMPORT: Differences = { '/jobs': [unchecked('rank')] };

/** A CSV file is read like a store's: a line takes its product's name, and an old SKU's checksum stays a question. */
const FROM_CSV: Differences = {
  '/orders': ['currency', 'lines.name', 'lines.sku', 'lines.values', 'unknownSkus'].map(unchecked),
};

const ON_OPENING: Record<Fixture['kind'], Differences> = {
  folder: {},
  backup: ON_RESTORE,
  exports: ON_IMPORT,
};

/** These depend on the moment of asking, or on the log's length. */
const IN_ANSWERS: Differences = {
  // A computer that has OpenSCAD tries the templates at once.
  '/parts': [unchecked('samples')],
  // The printers are out of reach, which the forecast and their confirmations allow for only briefly.
  '/orders': ['expectedAt', 'approximate', 'late', 'obstacle'].map(unchecked),
  '/printers': ['connection.generation', 'connection.confirmation.voided'].map(unchecked),
};

const since = (fixture: Fixture) =>
  [...AFTER].filter(([format]) => format >= fixture.format).map(([, after]) => after(fixture));

/** Returns what today's build should have, given the fixture's value of a table or a path. */
export function expectedOf(fixture: Fixture, name: string, value: unknown): unknown {
  const keys = [...new Set([name.replace(/^\//, ''), name])];
  return [
    ...since(fixture),
    ON_OPENING[fixture.kind],
    fixture.name === 'exports-csv' ? FROM_CSV : {},
    IN_ANSWERS,
  ]
    .flatMap((differences) => keys.flatMap((key) => differences[key] ?? []))
    .reduce((changed, { apply }) => apply(changed), value);
}

/** Whether a difference since the fixture is about a field, such as `orders.source.told`, or about one that contains it. */
export const isIntended = (fixture: Fixture, field: string): boolean =>
  since(fixture)
    .flatMap((differences) => Object.entries(differences))
    .flatMap(([table, list]) => list.flatMap(({ paths }) => paths.map((path) => `${table}.${path}.`)))
    .some((prefix) => `${field}.`.startsWith(prefix));
