/**
 * A story that starts from an empty shop and sends every client command at least once. It is published as the OpenAPI
 * examples, and the tests of access, undo and activity text take their commands from it.
 */
import { type CommandInput, type CommandType, type InternalCommand, toCommand } from '../domain/commands.ts';

/** A request to a command's own route. `id` is the path parameter. */
export type Step = Readonly<{ summary: string; type: CommandType; id?: string; body: object }>;
/** A step that goes through `POST /commands`. */
export type CommandStep = Readonly<{ summary: string; command: CommandInput }>;
/** A query of `GET /stock`. */
export type StockStep = Readonly<{ summary: string; stock: Readonly<Record<string, string>> }>;
/** An upload to `POST /files`. */
export type UploadStep = Readonly<{ summary: string; upload: string }>;

const GCODE = 'G28\nG1 X100 E10\nM84\n';
/** The SHA-256 of `GCODE`. */
const FILE = 'f818892b3529dd8b32a1365ad4f5f4733d41bc3a5593dbaaadd164d320bb1836';
/** What the library reports after storing `GCODE`. */
export const ADD_FILE = {
  type: 'file.add',
  id: FILE,
  name: 'purge.gcode',
  tags: [],
  sizeBytes: GCODE.length,
  thumbnails: [],
  holder: 'node-1',
  metadata: {
    format: 'gcode',
    slicer: null,
    slicerVersion: null,
    printerModel: null,
    nozzleUm: null,
    plates: [
      {
        index: 1,
        estimateSeconds: null,
        filaments: [],
        objectCount: null,
        thumbnail: false,
        scan: {
          heightMm: null,
          repeats: 1,
          objects: [],
          digest: '402d654d9b71bb3c71e0e3498b6a7b689a5acc29eef1e494f52153bfc7f131d5',
        },
      },
    ],
  },
} satisfies InternalCommand;

const FILAMENT = 'F-0001';
const FIRST = 'S-0001';
const SECOND = 'S-0002';
const JOB = 'J-0001';
const REPEAT_JOB = 'J-0002';
const PRINTER = 'MK4S-1';
const ORDER = 'O-0001';
const PRODUCT = 'PD-0001';
const PART = 'clip';

const step = (type: CommandType, id: string, body: object, summary: string): Step => ({
  summary,
  type,
  id,
  body,
});
const create = (type: CommandType, body: object, summary: string): Step => ({ summary, type, body });

const product = {
  maker: 'Prusament',
  material: 'PETG',
  colour: 'Orange',
  hex: '#ff6f1e',
  netMg: 1_000_000,
  emptyReelMg: 201_000,
  priceCents: 2_999,
};

const pendingJob = { file: 'vase.gcode', weightMg: 80_000, material: 'PETG', approval: 'pending' };

/** The file does not state its material. */
const clip = { part: PART, material: 'PETG' };
const NO_PLATE = { fileId: null, plateIndex: null, colour: null, material: null };
const waitingLine = {
  id: 1,
  name: 'Ring',
  quantity: 2,
  priceCents: null,
  sku: 'RING',
  product: null,
  part: null,
  ...NO_PLATE,
};

export const WALKTHROUGH: readonly (Step | CommandStep | StockStep | UploadStep)[] = [
  create('filament.create', product, 'Add a filament with a generated ID.'),
  step('filament.edit', FILAMENT, { reorderBelowMg: 500_000 }, 'Set its reorder threshold to 500 g.'),
  { summary: 'With no stock yet, it needs reordering.', stock: { reorder: 'true' } },
  step('filament.markOrdered', FILAMENT, { spools: 2 }, 'Note that two spools are on their way.'),
  create(
    'spool.create',
    { filament: { id: FILAMENT }, totalMg: 1_000_000, remainingMg: 1_000_000, location: 'Shelf A', count: 2 },
    'Add two full spools.',
  ),
  step('spool.edit', FIRST, { lot: '2026-17' }, 'Set a lot number.'),
  create(
    'printer.create',
    { id: PRINTER, maker: 'Prusa', model: 'MK4S', nozzlesUm: [400], group: 'Window' },
    'Add a printer with a 0.4 mm nozzle.',
  ),
  step('printer.edit', PRINTER, { plate: 'Textured', tags: ['enclosed'] }, 'Set the build plate and a tag.'),
  step('spool.move', FIRST, { printer: PRINTER, slot: 1 }, 'Load a spool into slot 1.'),
  step(
    'spool.weigh',
    FIRST,
    { grossMg: 1_101_000, note: 'opened' },
    'Record a gross weight that leaves 900 g of filament.',
  ),
  create(
    'job.create',
    { file: 'bracket.gcode', weightMg: 120_000, material: 'PETG', copies: 3, customer: 'Ada Lovelace' },
    'Queue three copies for any PETG spool and any suitable printer.',
  ),
  { summary: 'The job has reserved part of the stock.', stock: { material: 'PETG' } },
  step('job.repeat', JOB, { copies: 1 }, 'Queue one more copy as a separate job.'),
  step('job.edit', REPEAT_JOB, { note: 'without supports' }, 'Add a note.'),
  step('job.move', REPEAT_JOB, { before: JOB }, 'Move the new job ahead of the first.'),
  step('job.hold', REPEAT_JOB, { held: true }, 'Put it on hold.'),
  step('job.start', JOB, { printer: PRINTER }, 'Start the first copy on the matching spool.'),
  step('job.changeSpool', JOB, { spool: SECOND, usedMg: 40_000 }, 'Switch spools after 40 g.'),
  step('job.finish', JOB, {}, 'Finish the copy with the planned usage.'),
  {
    summary: 'Rejected: the build plate has not been cleared.',
    command: { type: 'job.start', id: JOB, printer: PRINTER },
  },
  step('printer.clear', PRINTER, {}, 'Clear the build plate.'),
  { summary: 'Start the second copy.', command: { type: 'job.start', id: JOB, printer: PRINTER } },
  step('job.stop', JOB, {}, 'Rejected: only a connected printer can be stopped.'),
  step('job.requeue', JOB, {}, 'Rejected: the print was not sent to a printer.'),
  step('job.fail', JOB, { usedMg: 15_000 }, 'Record a failure after 15 g and queue the copy again.'),
  step(
    'print.correct',
    'P-0002',
    { usage: [{ usedMg: 18_000 }], durationSeconds: 1_200 },
    'Correct the failed print to 18 g and 20 minutes.',
  ),
  step('print.assign', 'P-0002', { job: REPEAT_JOB }, 'Rejected: the print was started in PrintRaft.'),
  step('print.fail', 'P-0002', { reason: 'Spaghetti' }, 'Rejected: the print was recorded by hand.'),
  step('print.cancel', 'P-0002', { retry: false }, 'Rejected for the same reason.'),
  step('print.dismissAlarm', 'P-0002', {}, 'Rejected: the print has raised no alarm.'),
  step('job.reject', JOB, { reason: 'Cracked' }, 'Reject the first copy, which is queued again.'),
  step('job.handOver', JOB, {}, 'Rejected: the job is not done.'),
  step('job.cancel', REPEAT_JOB, {}, 'Cancel the other job.'),
  step('printer.addSpool', PRINTER, { slot: 1 }, 'Rejected: the printer does not report its filament.'),
  step('printer.changeSpool', PRINTER, { from: SECOND, spool: FIRST }, 'Put the first spool back in.'),
  step('spool.backdate', FIRST, { since: 'P-0002' }, 'It was in already for the failed print.'),
  step(
    'spool.link',
    SECOND,
    { printer: PRINTER, slot: 1 },
    'Confirm that slot 1 holds the second after all.',
  ),
  step(
    'printer.setFilament',
    PRINTER,
    { slot: 1, filament: { material: 'PLA', colour: 'Red' } },
    'Put in filament that has no spool record.',
  ),
  step('printer.refill', PRINTER, {}, 'Refill its stack of plates, if it has a plate changer.'),
  step('printer.dismiss', PRINTER, {}, 'Dismiss the reason for a failure, if there is one.'),
  step(
    'printer.recognise',
    PRINTER,
    {},
    'Confirm that it is the printer at its address, if that is in doubt.',
  ),
  step('printer.importHistory', PRINTER, { days: 30 }, 'Import its earlier prints, if it is connected.'),
  step('printer.release', PRINTER, {}, 'Release the printer after a fault, if it had one.'),
  step('printer.disconnect', PRINTER, {}, 'Remove the connection, if there is one.'),
  step('printer.maintain', PRINTER, { on: true }, 'Turn maintenance mode on.'),
  {
    summary: 'Add a maintenance task.',
    type: 'task.create',
    body: { printer: PRINTER, name: 'Lubricate the rails', everyHours: 200 },
  },
  step('task.edit', 'M-0001', { everyHours: 150 }, 'Shorten its interval.'),
  step('task.complete', 'M-0001', { note: 'The Y axis was dry' }, 'Log it as done.'),
  step('task.retire', 'M-0001', {}, 'Retire the task.'),
  step('task.restore', 'M-0001', {}, 'Restore the task.'),
  step('activity.undo', '2', {}, 'Undo the change of the reorder threshold.'),
  step('spool.retire', SECOND, {}, 'Retire a spool.'),
  step('spool.restore', SECOND, {}, 'Restore the spool.'),
  step('printer.retire', PRINTER, {}, 'Retire the printer.'),
  step('printer.restore', PRINTER, {}, 'Restore the printer.'),
  {
    summary: 'Add a filament with a custom ID.',
    command: { type: 'filament.create', id: 'clear-pc', maker: 'Polymaker', material: 'PC', colour: 'Clear' },
  },
  { summary: "Set the shop's time zone.", type: 'settings.edit', body: { timeZone: 'Europe/Prague' } },
  {
    summary: 'Queue the files that were in a watched folder already, if there is one.',
    type: 'folder.include',
    body: { workstation: 'node-1' },
  },
  {
    summary: 'Ignore a file that it could not import, if there is one.',
    type: 'folder.dismiss',
    body: { file: '0'.repeat(64) },
  },
  { summary: 'Stop watching the folder.', type: 'folder.stop', body: { workstation: 'node-1' } },
  {
    summary: "Dismiss what Today says about a store's orders, if anything.",
    type: 'store.dismiss',
    body: { store: '1a2b3c4d', notices: 'printed' },
  },
  {
    summary: 'Print the orders that are paid when they are picked up.',
    type: 'store.answerPayment',
    body: { method: 'Pay at pickup', printUnpaid: true },
  },
  {
    summary: 'Leave gift cards out of orders from stores.',
    type: 'store.ignore',
    body: { sku: 'GIFT-CARD' },
  },
  {
    summary: 'Correct a postage that was mistyped as 49.00, in the parcels that were charged it.',
    type: 'settings.correctPrice',
    body: { price: 'postageCents', wrong: 4_900, right: 490 },
  },
  {
    summary: 'Delete the files of personalised orders from before 2026. This shop has none.',
    type: 'settings.deleteOrderFiles',
    body: { before: Date.UTC(2026, 0, 1) },
  },
  {
    summary: 'Give a spool the extra field that it had in Spoolman, as an import does.',
    type: 'settings.importSpoolman',
    body: { spools: [{ id: FIRST, extra: [{ key: 'shelf', value: '"B2"' }] }] },
  },
  { summary: 'Pause automatic dispatch.', type: 'dispatch.pause', body: { paused: true } },
  step('filament.retire', 'clear-pc', {}, 'Retire the filament.'),
  step('filament.restore', 'clear-pc', {}, 'Restore the filament.'),
  {
    summary: 'Run two commands atomically.',
    command: {
      type: 'batch',
      commands: [
        { type: 'job.create', id: 'lid', file: 'lid.gcode', weightMg: 30_000, material: 'PETG' },
        { type: 'job.hold', id: 'lid', held: true },
      ],
    },
  },
  {
    summary: 'Rejected as a whole: the printer does not exist.',
    command: {
      type: 'batch',
      commands: [
        { type: 'job.hold', id: 'lid', held: false },
        { type: 'printer.clear', id: 'MK3' },
      ],
    },
  },
  create('job.create', { ...pendingJob, id: 'vase' }, 'Add a job that waits for approval.'),
  step('job.approve', 'vase', {}, 'Approve it.'),
  create('job.create', { ...pendingJob, id: 'vases', copies: 50 }, 'Add another.'),
  step('job.decline', 'vases', { reason: 'Too many copies' }, 'Decline it.'),
  { summary: 'Upload a G-code file.', upload: GCODE },
  step('file.delete', FILE, {}, 'Delete the file.'),
  { summary: 'Upload it again, which gives the same ID.', upload: GCODE },
  step('file.edit', FILE, { tags: ['maintenance'] }, 'Tag the file.'),
  create(
    'part.create',
    { id: PART, name: 'Clip', plates: [{ fileId: FILE, quantity: 1 }] },
    'Say which plates make a part, and how many each makes.',
  ),
  step(
    'part.setPlate',
    PART,
    { fileId: FILE, weightMg: 4_000 },
    'Give the weight that the file does not state.',
  ),
  create(
    'product.create',
    { sku: 'CLIP-2', name: 'Pair of clips', priceCents: 450, parts: [{ ...clip, quantity: 2 }] },
    'Add a product that takes two of one part.',
  ),
  step('part.edit', PART, { name: 'Cable clip' }, 'Rename the part.'),
  step(
    'part.slice',
    PART,
    { settings: { supports: true } },
    'Rejected: only a part with a model can be sliced.',
  ),
  step('file.mix', FILE, { parts: [{ part: PART, quantity: 1 }] }, 'Rejected: only models share a plate.'),
  step('part.cancelSlicing', PART, {}, 'Rejected: for the same reason, nothing is being sliced.'),
  step('part.approve', PART, {}, 'Rejected: no slice waits for approval either.'),
  step('part.count', PART, { stock: 6, material: 'PETG' }, 'Count six in stock.'),
  create(
    'order.create',
    { customer: 'Grace Hopper', externalId: 'shop-1001', lines: [{ sku: 'CLIP-2', quantity: 5 }] },
    'Order five pairs. Six clips come from stock, and a job prints the other four.',
  ),
  step(
    'order.fill',
    ORDER,
    { line: 1, fileId: null },
    'Rejected: only a personalised line has its own file.',
  ),
  step('order.requeue', ORDER, {}, 'Queue its missing parts, if it has any.'),
  step('order.edit', ORDER, { lines: [{ id: 1, quantity: 3 }] }, 'Make it three pairs, so that it is ready.'),
  step('order.ship', ORDER, { lines: [{ line: 1, units: 1 }], postageCents: 420 }, 'Ship one pair ahead.'),
  step('order.deliver', ORDER, {}, 'Ship the rest.'),
  step(
    'order.setPostage',
    ORDER,
    { postageCents: 450, trackingNumber: 'RR123456785GB' },
    'Enter its postage afterwards.',
  ),
  step(
    'order.return',
    ORDER,
    { items: [{ item: 0, parts: 2 }], refundCents: 450, reason: 'Too tight' },
    'A pair comes back. Scrap it, and refund its price.',
  ),
  step('order.refund', ORDER, { cents: 100 }, 'Refund 1.00 for the trouble.'),
  step('order.reject', ORDER, { parts: 1, reason: 'Cracked' }, 'Scrap and replace a bad part.'),
  create(
    'order.create',
    {
      customer: 'Ada Lovelace',
      dueAt: 1_800_000_000_000,
      lines: [{ ...clip, colour: 'Red', quantity: 8 }],
      quote: true,
    },
    'Quote for eight of a part in red.',
  ),
  step('order.accept', 'O-0002', {}, 'Accept the quote.'),
  step('print.accept', 'P-0001', {}, 'Rejected: only a print for an order can be accepted for it.'),
  step('order.cancel', 'O-0002', {}, 'Cancel that order.'),
  create(
    'part.create',
    { id: 'screw', name: 'Screw', bought: { priceCents: 350, packSize: 100, onOrder: 200 } },
    'Add a part that the shop buys, at 3.50 for 100.',
  ),
  step('part.receive', 'screw', { quantity: 100 }, 'One of the two packs that were ordered has arrived.'),
  step(
    'product.edit',
    PRODUCT,
    { minimumStock: 10, boughtParts: [{ part: 'screw', quantity: 2 }] },
    'Keep ten pairs in stock, and pack two screws with each.',
  ),
  step(
    'product.answer',
    PRODUCT,
    { options: [{ name: 'Pack', kind: 'quantity', values: [{ value: 'Pack of 10', quantity: 10 }] }] },
    "Say what a store's option means.",
  ),
  step('product.retire', PRODUCT, {}, 'Retire the product.'),
  step('product.restore', PRODUCT, {}, 'Restore the product.'),
  step(
    'part.addTemplate',
    'tag',
    { name: 'Tag', source: 'name = "Alex";\nlinear_extrude(2) text(name);' },
    'Add a template.',
  ),
  step(
    'part.setTemplate',
    'tag',
    { source: 'name = "Alex";\nlinear_extrude(3) text(name);' },
    'Make it thicker.',
  ),
  step(
    'part.import',
    'hook',
    {
      name: 'Hook',
      plates: [],
      stock: [{ material: 'PLA', colours: [{ colour: 'Red', hex: null }], quantity: 12 }],
      createdAt: 0,
    },
    'Bring in a part from another shop, as a full import does.',
  ),
  step(
    'product.import',
    'hooks',
    { sku: 'HOOK', name: 'Hook', parts: [{ ...NO_PLATE, part: 'hook', quantity: 1 }], createdAt: 0 },
    'Bring in its product.',
  ),
  step(
    'order.import',
    'rings',
    { customer: 'Alan Turing', state: 'open', lines: [waitingLine], items: [], createdAt: 0 },
    'Bring in an order that waits for its SKU.',
  ),
  step(
    'part.merge',
    PART,
    { parts: ['hook'] },
    'Merge the hook into the clip, with its stock and its product.',
  ),
  step(
    'part.revise',
    PART,
    { plates: [{ fileId: FILE }], oldPartsGood: true },
    'Make a new version of the clip from a plate, and keep selling the old stock.',
  ),
  step('filament.retire', FILAMENT, {}, 'Rejected: the filament still has active spools.'),
];

export const commandOf = (step: Step | CommandStep): CommandInput =>
  'command' in step ? step.command : toCommand(step.type, step.id, step.body);
