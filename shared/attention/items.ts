/** The one list of what needs a person. Today, the sidebar, the printers, the tray and the API all show it. */
import type { Health } from '../contract/health.ts';
import type { PrinterStatus } from '../contract/printer-status.ts';
import type { Permission } from '../domain/access/permissions.ts';
import { causeOf } from '../dispatch/waits.ts';
import { keepsSpools } from '../domain/jobs/allocation.ts';
import type { Shop } from '../domain/model.ts';
import { byId } from '../domain/text.ts';
import { compareNatural } from '../lib/strings.ts';
import { accessItems } from './access.ts';
import { folderItems } from './folder.ts';
import { type AttentionItem, ITEM_SCHEMAS, type ItemKind, SEVERITIES } from './item.ts';
import { modelItems } from './models.ts';
import { orderItems } from './orders.ts';
import { partItems } from './parts.ts';
import { personalisedItems } from './personalised.ts';
import type { AttentionPlan } from './plan.ts';
import { printerItems } from './printers.ts';
import { queueItems } from './queue.ts';
import { storeItems } from './stores.ts';
import { workstationItems } from './workstations.ts';
import { withLateness } from './lateness.ts';

export type AttentionInput = Readonly<{
  shop: Shop;
  statuses: ReadonlyMap<string, PrinterStatus>;
  /** The health of the workstations, or null to leave out the items about them. */
  health: Health | null;
  /** Epoch milliseconds. */
  now: number;
  /** The planner's results. Alarms can omit them, because no `trouble` item depends on the plan. */
  plan?: AttentionPlan;
  /** Whether the reader has a permission. If omitted, the reader has all of them. */
  allows?: (permission: Permission) => boolean;
}>;

/**
 * The items that are shown only to people with the permission to answer them. All other items are shown to
 * everyone.
 */
const REQUIRED_PERMISSIONS: Partial<Record<ItemKind, Permission>> = {
  joinRequest: 'workstations.manage',
  earlierOrders: 'settings.manage',
  staffedHours: 'settings.manage',
  approval: 'jobs.approve',
  paymentMethod: 'jobs.manage',
  whichRefunded: 'jobs.manage',
  checkOrder: 'jobs.manage',
  samePart: 'jobs.manage',
  quantity: 'jobs.manage',
  usage: 'prints.control',
};

const permissionFor = (item: AttentionItem): Permission | undefined =>
  item.kind === 'warning' && item.warning.code === 'backupSameDisk'
    ? 'backups.manage'
    : REQUIRED_PERMISSIONS[item.kind];

const KINDS = ITEM_SCHEMAS.map(({ shape }) => shape.kind.value);

/** An item's place within its severity. What will stop a printer later is listed after what stops it now. */
const rankOf = (item: AttentionItem) =>
  KINDS.indexOf(item.kind === 'waiting' && item.later ? 'start' : item.kind);

const worstFirst = (a: AttentionItem, b: AttentionItem) =>
  SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity) ||
  rankOf(a) - rankOf(b) ||
  compareNatural(a.subject.name, b.subject.name) ||
  byId(a.id, b.id);

/** Returns everything that needs a person, worst first. */
export function attentionItems(input: AttentionInput): AttentionItem[] {
  const { shop, statuses, health, now, plan = {}, allows = () => true } = input;
  const jobsAwaitingColour = new Set(plan.stock?.colours.flatMap(({ jobs }) => jobs.map(({ id }) => id)));
  // The question about a colour replaces the `waiting` items of the printers that wait for that colour. Those
  // items stay in a shop without spool records, which may have the colour after all.
  const awaitsColour = (item: AttentionItem) =>
    item.kind === 'waiting' &&
    jobsAwaitingColour.has(item.job.id) &&
    ['reorder', 'changeSpool'].includes(item.action) &&
    keepsSpools(shop);
  // Likewise, the question about a printer's model replaces that printer's `waiting` item, if the model is
  // the cause.
  const models = modelItems(shop);
  const awaitsModel = (item: AttentionItem) =>
    item.kind === 'waiting' &&
    causeOf(item.wait).code === 'model' &&
    models.some(({ subject, severity }) => subject.id === item.subject.id && severity === 'task');
  const items = [
    ...printerItems(shop, statuses, plan.agenda, now).filter(
      (item) => !awaitsColour(item) && !awaitsModel(item),
    ),
    ...models,
    ...queueItems(shop, plan, new Set(models.flatMap(({ jobs }) => jobs.map(({ id }) => id))), now),
    ...accessItems(shop),
    ...folderItems(shop, health),
    ...storeItems(shop, now),
    ...orderItems(shop),
    ...partItems(shop, health),
    ...personalisedItems(shop, health),
    ...(health ? workstationItems(health) : []),
  ]
    .filter((item) => {
      const permission = permissionFor(item);
      return permission === undefined || allows(permission);
    })
    .sort(worstFirst);
  return plan.lateness ? withLateness(shop, plan.lateness, items, now).sort(worstFirst) : items;
}
