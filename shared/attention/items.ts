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
  /** The shop's health, or null to leave out the shop's own trouble. */
  health: Health | null;
  /** Epoch milliseconds. */
  now: number;
  /** The results of planning. No item that depends on it is `trouble`, so alarms do not need it. */
  plan?: AttentionPlan;
  /** Whether the reader has a permission. If omitted, the reader has all of them. */
  allows?: (permission: Permission) => boolean;
}>;

/** Questions that are put only to those who can answer them. Everything else describes the shop, and is shown to all. */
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

/** An item about what will stop a printer later is listed after those about what stops it now. */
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
  // The question about a colour replaces the items of the printers that wait for that colour. A shop without spool
  // records keeps them, since it may have the colour after all.
  const awaitsColour = (item: AttentionItem) =>
    item.kind === 'waiting' &&
    jobsAwaitingColour.has(item.job.id) &&
    ['reorder', 'changeSpool'].includes(item.action) &&
    keepsSpools(shop);
  // The question about a printer's model replaces its item for a job that waits for the answer.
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
