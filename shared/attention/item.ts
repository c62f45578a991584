/**
 * Something that needs a person. An item carries the names that it shows, so it can be put into words without the
 * records.
 */
import { z } from 'zod';
import { WaitingFor, WorkstationWarning } from '../contract/health.ts';
import { BusyWith, PrinterProblem, WATCH_PROBLEMS } from '../contract/printer-status.ts';
import { WAIT_ACTIONS, type Wait } from '../dispatch/waits.ts';
import type { SingleInput } from '../domain/commands.ts';
import { FolderProblem, RejectedFile } from '../domain/folder/schema.ts';
import { Obstacle } from '../domain/ejection/schema.ts';
import { AttemptReason } from '../domain/printers/connection-schema.ts';
import { DetectorProblem } from '../domain/detector/schema.ts';
import { CameraFinding, NEEDS_CLEARING, PrinterFault } from '../domain/machines/schema.ts';
import { USAGE_QUESTIONS } from '../domain/prints/usage-schema.ts';
import { SliceProblem, SlicingState } from '../domain/slicing/schema.ts';
import { DeliveryProblem } from '../domain/notifications/schema.ts';
import { NoticeReason } from '../domain/stores/schema.ts';
import { ModelDoubts } from '../domain/parts/template-schema.ts';
import { FillState } from '../domain/templates/schema.ts';
import { SLOT_DOUBTS } from './slots.ts';
import { Submission } from './submission.ts';
import { OBJECT_PROBLEMS } from '../domain/parts/object-names.ts';

/**
 * The severities, worst first. `trouble` has stopped or endangers work, a `task` lets work go on, and a
 * `notice` can wait.
 */
export const SEVERITIES = ['trouble', 'task', 'notice'] as const;
export type Severity = (typeof SEVERITIES)[number];

const Named = z.object({ id: z.string(), name: z.string() });
export type Named = z.output<typeof Named>;

const Subject = Named.extend({
  type: z.enum(['printer', 'job', 'order', 'part', 'store', 'workstation', 'shop']),
}).meta({
  description: 'What the item is about. For the type `shop`, `id` and `name` are empty.',
});
export type Subject = z.output<typeof Subject>;

const PrintSummary = z.object({
  id: z.string(),
  name: z.string().meta({ description: 'Empty if it is not known.' }),
  job: z.string().nullable(),
  customer: z.string(),
});
export type PrintSummary = z.output<typeof PrintSummary>;

const Content = z.object({ material: z.string().nullable(), colour: z.string().nullable() });

/**
 * Waits come only from the planner and are never parsed, so this schema describes just `code`, which they all
 * have.
 */
const AnyWait = z.looseObject({ code: z.string() }) as z.ZodType as z.ZodType<Wait>;

const Commands = z.array(z.looseObject({ type: z.string() })) as z.ZodType as z.ZodType<SingleInput[]>;

const Delays = z.object({ orders: z.array(Named), jobs: z.array(Named) }).meta({
  id: 'Delays',
  description:
    'The orders, and the jobs without an order, that this problem makes late. They are not listed as separate items.',
});

const item = <K extends string, const A extends readonly string[], S extends z.ZodRawShape>(
  kind: K,
  actions: A,
  description: string,
  facts: S,
) =>
  z
    .object({
      id: z.string().meta({ description: 'Stays the same for as long as the problem lasts.' }),
      kind: z.literal(kind),
      severity: z.enum(SEVERITIES),
      subject: Subject,
      action: z.enum(actions).meta({ description: 'The action that fixes the problem.' }),
      delays: Delays.optional(),
      ...facts,
    })
    .meta({ description });

const print = PrintSummary.nullable();

const StoreOrders = z.array(Named.extend({ id: z.string().nullable() })).meta({
  description:
    "`name` is the order's number in the store. `id` is null if PrintRaft does not have the order.",
});

/** Within a severity, items are listed in this order. */
export const ITEM_SCHEMAS = [
  item(
    'fault',
    ['release', 'openPrinter'],
    'A printer has halted. With the action `release`, it is held until a person releases it.',
    {
      fault: PrinterFault.nullable(),
      print: print.meta({ description: 'The print that the fault interrupted or ended.' }),
    },
  ),
  item(
    'alarm',
    ['answerAlarm', 'openPrinter'],
    'A print may have failed. If not, send `print.dismissAlarm`. If so, send `print.fail`, or `print.correct` for a finished print.',
    {
      print: print.meta({ description: 'Null for a print that began while the shop was read-only.' }),
      finding: CameraFinding.nullable().meta({
        description: 'What the printer detected. Null if the failure detector raised the alarm.',
      }),
      stage: z.enum(['printing', 'pauseFailed', 'paused', 'finished']),
      resumes: z.boolean().meta({
        description: 'The print is paused for this alarm, so also send `resume` if the alarm is false.',
      }),
    },
  ),
  item('readOnly', ['openShop'], 'Changes cannot be saved on this workstation.', {
    waitingFor: WaitingFor,
  }),
  item('runout', ['replaceSpool'], 'A print waits for filament.', {
    fault: PrinterFault,
    print,
    slot: z.int().nullable().meta({ description: 'The `slot` to send with `printer.changeSpool`.' }),
    from: z
      .string()
      .nullable()
      .meta({ description: 'The spool that has most likely run out, if it is known.' }),
  }),
  item('paused', ['resume'], 'A print is paused.', { fault: PrinterFault.nullable(), print }),
  item('question', ['openPrinter'], 'A print waits for an answer at the printer.', {
    text: z.string(),
    print,
  }),
  item(
    'overrun',
    ['cancel', 'emergencyStop', 'openPrinter'],
    'An ejection or a cancellation takes too long.',
    {
      of: z.enum(['ejection', 'cancellation']),
      print: PrintSummary,
    },
  ),
  item(
    'offline',
    ['reconnect', 'retire'],
    'The connection was lost during a print, or will not return by itself.',
    {
      problem: PrinterProblem,
      newAddress: z.string().nullable(),
      print,
    },
  ),
  item('unknownOutcome', ['settle'], 'A person has to say what became of a print.', {
    reason: AttemptReason.nullable(),
    print: PrintSummary,
  }),
  item('failed', ['reprint'], 'A print that failed or was stopped is still on the plate.', {
    outcome: z.enum(['failed', 'cancelled']),
    reason: z.string(),
    print: PrintSummary,
  }),
  item('notStarted', ['dismiss'], 'A print did not start.', { reason: AttemptReason, job: Named }),
  item('toolMap', ['dismiss'], "A filament changer still has the tool map of PrintRaft's print.", {}),
  item('failures', ['clearPlate'], 'A printer gets no automatic starts after repeated failures.', {
    count: z.int(),
  }),
  item('identity', ['recognise'], 'A printer may have swapped addresses with another.', {}),
  item(
    'plug',
    ['editPlug', 'openPrinter'],
    "A printer's plug cannot be switched, or switching it did not work.",
    {
      reason: z.enum(['problem', 'notUp', 'noEffect']),
      problem: PrinterProblem.nullable(),
    },
  ),
  item('workstationDown', ['openShop'], 'A workstation cannot be reached.', {}),
  item('warning', ['openShop', 'openSettings'], 'A workstation reports a problem, such as a full disk.', {
    warning: WorkstationWarning,
  }),
  item('joinRequest', ['admit'], 'A computer asks to join the shop.', {}),
  item(
    'accessHeld',
    ['reviewAccess'],
    'After a restore, people, tokens, channels and the detector wait for a review.',
    {},
  ),
  item('controlOff', ['enableControl'], 'Connected printers are only monitored.', {}),
  item('dispatchPaused', ['resumeDispatch'], 'Nothing starts automatically.', {}),
  item(
    'unwatched',
    ['openSettings', 'lightOn', 'openPrinters'],
    'Prints are not being watched for failures.',
    {
      reason: z.enum(WATCH_PROBLEMS),
      problem: DetectorProblem.nullable(),
      printers: z.array(Named),
      lights: z
        .array(z.string())
        .meta({ description: 'The IDs of the printers whose light can be turned on.' }),
    },
  ),
  item('model', ['setModel'], 'A printer has not reported its model, and nobody has entered it.', {
    suggestions: z
      .array(z.object({ maker: z.string(), model: z.string(), slicerModels: z.array(z.string()) }))
      .meta({
        description:
          'The models that waiting files are sliced for, likeliest first. Each can be sent with `printer.edit`.',
      }),
    jobs: z.array(Named).meta({ description: 'The jobs whose files the suggestions come from.' }),
  }),
  item('waiting', WAIT_ACTIONS, 'An automatic printer does not start a job that waits for it.', {
    job: Named,
    wait: AnyWait.meta({
      description: 'Why the job does not start. The codes are those of `GET /api/v2/dispatch`.',
    }),
    later: z
      .literal(true)
      .optional()
      .meta({ description: 'The printer is not ready yet. Once it is, `wait` will still block the job.' }),
    busyWith: BusyWith.nullable(),
    problem: PrinterProblem.nullable(),
  }),
  item('notReady', ['openPrinter'], 'An idle printer that is started by hand cannot take a print.', {
    problem: PrinterProblem,
  }),
  // A spool change is listed before clearing a plate, because confirming the plate may start a job on the old
  // spool.
  item('spoolChange', ['changeSpool', 'linkSpool'], 'The next job needs another spool.', {
    job: Named,
    loads: z.array(
      z.object({
        spool: z.string(),
        name: z.string(),
        slot: z.int(),
        replaces: z.string().nullable(),
        link: z.literal(true).optional().meta({ description: 'The slot may hold this spool already.' }),
      }),
    ),
    otherColour: z.boolean(),
    jobs: z.int().meta({ description: 'How many jobs the spool change unblocks.' }),
    workMs: z.number(),
  }),
  // An empty stack is also listed before clearing a plate, or the next print would start without ejection.
  item('stack', ['refill'], 'A plate changer has no spare plates, or few.', { platesLeft: z.int() }),
  item(NEEDS_CLEARING, ['clearPlate'], 'A plate has to be cleared, or confirmed as clear.', {
    print,
    customers: z
      .array(z.string())
      .meta({ description: 'The customers whose parts are on the plate. Several orders can share one.' }),
    destinations: z
      .object({
        orders: z
          .array(
            z.object({
              order: z.string(),
              externalId: z.string().nullable(),
              customer: z.string(),
              parts: z.int(),
            }),
          )
          .readonly(),
        toStock: z.int(),
        toDiscard: z
          .int()
          .meta({ description: 'Parts of a scrapped version, and spare personalised parts.' }),
      })
      .nullable()
      .meta({
        description: "Where the plate's good parts go. Null if they are for neither orders nor stock.",
      }),
    after: z.string().nullable().meta({ description: 'The `after` to send with `printer.clear`.' }),
    unconfirmed: z
      .enum(['missing', 'unobserved', 'restarted', 'controlOff'])
      .nullable()
      .meta({ description: 'Why a plate that is recorded as clear has to be confirmed.' }),
    stopped: z
      .enum(['failed', 'cancelled'])
      .nullable()
      .meta({ description: 'How the print ended, if its parts are not finished.' }),
    substitute: z
      .boolean()
      .meta({ description: 'The parts go to stock, because they were not printed as ordered.' }),
    obstacle: Obstacle.nullable().meta({
      description:
        'Why a self-clearing printer has not cleared the plate. `stopped` can occur on any printer.',
    }),
    reason: z.string().meta({ description: "The printer's own words about the obstacle, or empty." }),
    noFilament: z.boolean().meta({ description: 'A sensor that the next job needs detects no filament.' }),
    spoolFirst: z
      .boolean()
      .meta({ description: 'The next job needs a spool change before the plate is confirmed.' }),
    next: Named.nullable().meta({ description: 'The job that is planned next.' }),
  }),
  item(
    'oldVersion',
    ['stop', 'cancel'],
    'A running print makes a version that has been replaced. With `stop`, `job.stop` ends it.',
    {
      print: PrintSummary,
      toDiscard: z
        .int()
        .meta({ description: 'How many parts to discard. 0 unless the print is for an order or for stock.' }),
    },
  ),
  item('overdue', ['finish'], 'A print that is recorded by hand should have ended.', { print: PrintSummary }),
  // This is listed before a start, because a print that starts while the reach is unknown is not ejected.
  item('reach', ['describeEjection'], 'Nobody has said what a macro or a plate changer clears.', {}),
  item('shortPush', ['editEjection'], 'The ejection G-code stops before the edge of the bed.', {}),
  item('start', ['start'], 'A job only needs a person to start it.', { job: Named }),
  item('slots', ['linkSpool'], 'It is not certain which spool a slot holds.', {
    slots: z.array(
      z.object({
        slot: z.int(),
        label: z.string().nullable(),
        reason: z.enum(SLOT_DOUBTS),
        recorded: Content.nullable(),
        reported: Content.nullable(),
      }),
    ),
  }),
  item('colour', ['allowAnyColour'], 'Jobs wait for their file’s colour, which the shop does not keep.', {
    ...Content.shape,
    shade: z
      .string()
      .optional()
      .meta({ description: 'The colour of a filament in stock that has the same hue.' }),
    jobs: z.array(Named),
  }),
  item('approval', ['approve'], 'A job waits for approval.', {
    customer: z.string(),
    submission: Submission,
  }),
  item('folder', ['openSettings'], 'Nothing is taken from a watched folder.', {
    path: z.string(),
    reason: z.enum([...FolderProblem.options, 'abandoned']),
  }),
  item('notImported', ['dismiss'], 'A file in a watched folder cannot be added to the library.', {
    source: Named,
    reason: RejectedFile.shape.reason,
  }),
  item('notQueued', ['createJob'], 'A plate from a watched folder needs a person to create its job.', {
    source: Named,
    plateIndex: z.int(),
    missing: z.array(z.enum(['material', 'weightMg'])),
    returned: z
      .object({
        isQueued: z.boolean(),
        objects: z.array(z.object({ name: z.string(), problem: z.enum(OBJECT_PROBLEMS).nullable() })),
      })
      .optional()
      .meta({
        description:
          'Present for a downloaded plate that was uploaded with unknown, repeated or outdated objects, or is no longer needed.',
      }),
  }),
  item('store', ['openSettings'], 'An online store cannot be read or written.', { failure: DeliveryProblem }),
  item('storeOrders', ['dismiss'], "A person should look at some of a store's orders.", {
    reason: NoticeReason.exclude(['paymentMethod']),
    orders: StoreOrders,
  }),
  item(
    'paymentMethod',
    ['answerPayment'],
    'Unpaid orders wait until `store.answerPayment` says whether to print them.',
    {
      method: z.string(),
      orders: StoreOrders,
    },
  ),
  item(
    'missedOrders',
    ['dismiss'],
    'A store was not read for so long that it now hides the orders between `from` and `to`.',
    {
      from: z.number().meta({ description: 'Epoch milliseconds, like `to`.' }),
      to: z.number(),
    },
  ),
  item(
    'whichRefunded',
    ['cancelUnit'],
    'A store has refunded some units of a line whose units have different texts. Cancel the right ones with `order.refund` and `units`.',
    {
      count: z.int().meta({ description: 'How many units must be cancelled.' }),
      lines: z.array(z.object({ id: z.int(), text: z.string() })),
    },
  ),
  item('earlierOrders', ['chooseOrders'], 'Orders were paid before their store was connected.', {
    count: z.int(),
  }),
  item('unanswered', ['answer'], 'Lines wait until a person says what their SKU, option or value means.', {
    names: z.array(z.string()).meta({ description: "The lines' names, as the orders give them." }),
    withheld: z.array(z.string()).meta({ description: "The lines' fields whose values only the store has." }),
    orders: z.array(Named),
  }),
  item('toFill', ['addFile'], 'A personalised line has no file yet. `order.fill` gives it one.', {
    line: z.int(),
    product: z.string().nullable(),
    part: Named,
    texts: z.array(z.string()).meta({ description: 'What the buyer typed.' }),
    state: FillState,
  }),
  item(
    'toSlice',
    ['review', 'openPart'],
    'Work waits for a model to be sliced, or for its slice to be approved.',
    {
      material: z.string().nullable(),
      state: SlicingState,
      texts: z
        .array(z.string())
        .optional()
        .meta({ description: 'For a personalised part: what the buyer typed.' }),
      doubts: ModelDoubts.optional().meta({ description: 'What looks wrong with a model from a template.' }),
      submission: Submission.extend({ order: z.string() }).nullable().meta({
        description: "Present if a submitter's order needs approval. Each such order has its own item.",
      }),
      orders: z.array(Named),
    },
  ),
  item(
    'failedProfile',
    ['testProfile'],
    'A profile has failed its test part, so nothing is sliced with it.',
    {
      profile: Named,
      problem: SliceProblem,
    },
  ),
  item(
    'samePart',
    ['merge'],
    'New files look like revisions of a part, or like its plates for other printers.',
    {
      parts: z.array(z.string()).meta({ description: 'The IDs of all the parts concerned.' }),
      files: z.array(Named).meta({ description: 'The new files.' }),
      models: z
        .array(z.string())
        .meta({ description: 'The printer models that the new files are sliced for.' }),
      replaces: z.string().nullable().meta({ description: 'The name of a file that would be replaced.' }),
      copies: z.int().meta({ description: 'Waiting copies that would use a revision.' }),
      kept: z.int().meta({ description: "How many of the part's plates no revision would replace." }),
      affectsWork: z.boolean(),
      yes: Commands.meta({
        description:
          'The commands to send if the files make the same shape as the part. Empty if they cannot.',
      }),
      no: Commands.meta({
        description:
          'The commands to send to keep the files as separate parts. Empty if they have already replaced a plate.',
      }),
      version: z
        .object({
          oldParts: z.int().meta({
            description: 'How many old parts are on hand, whether set aside or not, or on printers.',
          }),
          good: Commands.meta({
            description: 'The commands that make a new version and keep using the old parts.',
          }),
          bad: Commands.meta({
            description: 'The commands that make a new version and scrap the old parts.',
          }),
        })
        .nullable()
        .meta({ description: 'Null if nothing suggests a new version.' }),
    },
  ),
  item('newPlates', ['openPart'], 'A new version of a queued part lacks plates that an earlier one had.', {
    models: z
      .array(z.string())
      .meta({ description: 'The printer models that the earlier plates were sliced for.' }),
  }),
  item('quantity', ['setQuantity'], "An order or a product relies on a guess of a plate's quantity.", {
    source: Named,
    plateIndex: z.int(),
    model: z.string().nullable().meta({ description: 'The printer model that the plate is sliced for.' }),
  }),
  item('missingParts', ['requeue'], 'An order lacks parts that no job is going to print.', {
    count: z.int(),
  }),
  item(
    'checkOrder',
    ['confirmOrder'],
    'An update of PrintRaft had to guess which parts a customer has. Confirm the order with `order.edit` and `needsCheck: false`.',
    {
      cancelled: z.boolean().meta({
        description: 'True if the order was cancelled after its delivery, and false if it was reopened.',
      }),
      shipped: z.int().meta({ description: 'The parts that count as shipped.' }),
      returned: z.int().meta({ description: 'How many of the shipped parts count as returned.' }),
    },
  ),
  item('lateOrder', ['openOrder'], 'An order is late, or is expected to be.', {
    lateMs: z.number().nullable().meta({ description: 'The minimum delay. Null if it is not known.' }),
    overdue: z.boolean().meta({ description: "The order's due date has passed." }),
  }),
  item('late', ['openJobs'], 'Jobs without an order that are late, or are expected to be.', {
    jobs: z.array(Named),
  }),
  item(
    'noForecast',
    ['wait'],
    'The forecast has failed, so what is late is not known. It is tried again.',
    {},
  ),
  item('unfit', ['openJobs'], 'Jobs that fit no printer.', { jobs: z.array(Named) }),
  item('readyOrders', ['openOrders'], 'Orders that are ready to deliver.', { orders: z.array(Named) }),
  item('staffedHours', ['setHours'], 'The forecast assumes that someone is always there.', {}),
  item(
    'held',
    ['openJobs', 'release'],
    'Jobs on hold. With the action `release`, the subject is a printer that is idle because of a held job.',
    {
      jobs: z.array(Named),
      cause: z
        .union([
          z.object({ code: z.literal('failedStarts'), count: z.int(), reason: AttemptReason }),
          z.object({ code: z.enum(['stopped', 'held']) }),
        ])
        .optional()
        .meta({
          description:
            'For a single job, why it is on hold: it failed on several printers, a person stopped one of its prints, or a person held it.',
        }),
    },
  ),
  item('stock', ['reorder'], 'Filament and bought parts to buy.', {
    parts: z.array(Named).meta({ description: 'Bought parts that are low, and not on order.' }),
    filaments: z.array(Named).meta({ description: 'Filaments that are below their reorder level.' }),
    shortages: z
      .array(Content.extend({ shortMg: z.number(), isOnOrder: z.boolean() }))
      .meta({ description: 'What waiting jobs lack.' }),
  }),
  item('usage', ['checkPrint'], "A printer's ended prints have open questions.", {
    print: PrintSummary.meta({ description: 'The print to check first.' }),
    question: z.enum(USAGE_QUESTIONS),
    count: z.int(),
  }),
  item('maintenance', ['completeTask'], 'A maintenance task is due.', { task: Named }),
  item('unreachable', ['openPrinters'], 'Idle printers that do not answer. They may be switched off.', {
    printers: z.array(Named),
  }),
] as const;

export type AttentionItem = Readonly<z.output<(typeof ITEM_SCHEMAS)[number]>>;
export type ItemKind = AttentionItem['kind'];
export type ItemOf<K extends ItemKind> = Extract<AttentionItem, { kind: K }>;

export const SHOP: Subject = { type: 'shop', id: '', name: '' };

/** The fields that every item has, apart from its action. */
export const itemBase = <K extends ItemKind>(kind: K, severity: Severity, subject: Subject) => ({
  id: subject.id === '' ? kind : `${kind}/${subject.id}`,
  kind,
  severity,
  subject,
});

/**
 * Whether a printer has paused because its own camera saw a problem. Such an item is shown with a picture.
 */
export const isFinding = (item: AttentionItem): boolean =>
  item.kind === 'paused' && item.fault?.finding !== undefined;
