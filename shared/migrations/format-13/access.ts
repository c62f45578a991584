/** Gives an upgraded shop the safe defaults, and recovers from its activity what the removal of a person used to lose. */
import defaults from '../defaults/12.json' with { type: 'json' };
import type { Fields, OldShop } from '../old-shop.ts';

type Logged = Readonly<{
  at: number;
  action: string;
  note?: string;
  operator?: string;
  principal?: Readonly<{ id?: string }>;
}>;

const canSignIn = (user: Fields) => user['hasPassword'] === true || user['hasPin'] === true;

export function migrateAccess(shop: OldShop): void {
  const hadAccess = shop.rows('counters').some(({ id }) => id === 'users' || id === 'tokens');
  if (!hadAccess) return;
  const events = [...shop.archived('activity', /"action":"(user|token|v1|approval)\./)] as Logged[];
  assignTokens(shop, events);
  keepFormerNames(shop);
  tightenSettings(shop, events);
}

/** A token belongs to the person who created it. Turning sign-in off left it to the shop, and removing them revokes it. */
function assignTokens(shop: OldShop, events: readonly Logged[]): void {
  const people = new Map<unknown, string>();
  for (const { action, at, note, principal } of events) {
    if (action === 'user.removeAll') people.clear();
    if (action !== 'token.create') continue;
    const token = shop.rows('tokens').find(({ createdAt, name }) => createdAt === at && name === note);
    const person = principal?.id?.startsWith('U-') ? principal.id : people.get(principal?.id);
    if (token && person) people.set(token['id'], person);
  }
  shop.change('tokens', (token) => ({ ...token, person: people.get(token['id']) ?? null }));
  const users = new Set(shop.rows('users').map(({ id }) => id));
  const isKept = ({ id }: Fields) => !people.has(id) || users.has(people.get(id));
  for (const table of ['tokens', 'credentials']) shop.tables.set(table, shop.rows(table).filter(isKept));
}

/** The activity names its author as they were called then, so the latest entry has the name that they left with. */
function keepFormerNames(shop: OldShop): void {
  const current = new Set([...shop.rows('users'), ...shop.rows('tokens')].map(({ id }) => id));
  const names = new Map<string, string>();
  const byFormer = new RegExp(`"principal":\\{"id":"(?!(${[...current].join('|')})")`);
  for (const { principal, operator } of shop.archived('activity', byFormer) as Iterable<Logged>)
    if (principal?.id && operator) names.set(principal.id, operator);
  for (const [id, name] of names) shop.rows('formerNames').push({ id, name });
}

/** What an admin has chosen since stays as it is. */
function tightenSettings(shop: OldShop, events: readonly Logged[]): void {
  const last = (subject: string) => events.findLast(({ action }) => action.startsWith(`${subject}.`));
  const people = shop.rows('users').filter(canSignIn);
  const hasSubmitter =
    people.some(({ role }) => role === 'submitter') ||
    shop.rows('tokens').some(({ scope }) => scope === 'submitter');
  const approvalWaived = last('approval')?.action === 'approval.disable';
  const v1 = last('v1');
  const isReopened = v1?.action === 'v1.enable' && people.some(({ createdAt }) => Number(createdAt) <= v1.at);
  const changes = {
    ...(approvalWaived ? { approvalWaived } : hasSubmitter && { approvalRequired: true }),
    ...(people.length > 0 && !isReopened && { v1Enabled: false }),
  };
  const [settings = { ...defaults.stored.settings, id: 'shop' }] = shop.rows('settings');
  if (Object.keys(changes).length > 0) shop.tables.set('settings', [{ ...settings, ...changes }]);
}
