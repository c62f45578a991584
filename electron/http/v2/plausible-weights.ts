/** Where a form asks about a weight, the API refuses it unless the command has `anyway`. */
import { COMMANDS, type CommandInput, type SingleInput } from '#shared/domain/commands.ts';
import type { CommandDefinition } from '#shared/domain/handler.ts';
import type { Spool, State } from '#shared/domain/model.ts';
import { implausibleWeight } from '#shared/domain/spools/plausible-weights.ts';
import { Draft } from '#shared/domain/state/draft.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { HttpError } from '../errors.ts';

type Weights = Pick<Spool, 'totalMg' | 'remainingMg'>;

/** The commands that set a weight, and the table of the record that they answer with. */
const WEIGHED: Readonly<Partial<Record<SingleInput['type'], 'spools' | 'filaments'>>> = {
  'spool.create': 'spools',
  'spool.edit': 'spools',
  'spool.weigh': 'spools',
  'printer.addSpool': 'spools',
  'filament.create': 'filaments',
  'filament.edit': 'filaments',
};

const TRIAL = { at: 0, index: 0, actor: { operator: '', workstation: '' } };

/**
 * Tries the commands on a draft, because a batch may weigh a spool that it adds, or correct both of its weights.
 * @throws HttpError
 */
export function requirePlausibleWeights(shop: State, command: CommandInput): void {
  const draft = new Draft(shop, TRIAL.at);
  const unconfirmed = { spools: new Set<string>(), filaments: new Set<string>() };
  for (const { type, ...body } of command.type === 'batch' ? command.commands : [command]) {
    const table = WEIGHED[type];
    if (table === undefined) continue;
    // Each type is paired with the handler for its body, but TypeScript cannot correlate them across a union.
    const { schema, handle } = COMMANDS[type] as unknown as CommandDefinition;
    const result = handle(draft, schema.parse(body), TRIAL);
    if (!result.ok) continue;
    if ('anyway' in body && body.anyway) unconfirmed[table].delete(result.id);
    else unconfirmed[table].add(result.id);
  }
  for (const id of unconfirmed.spools) check(draft.get('spools', id), shop.spools.get(id));
  for (const id of unconfirmed.filaments)
    check(fullSpool(draft.get('filaments', id)?.netMg), fullSpool(shop.filaments.get(id)?.netMg));
}

const fullSpool = (netMg: number | null | undefined) =>
  netMg ? { totalMg: netMg, remainingMg: netMg } : undefined;

/** Only a weight that changes is questioned. A spool of 50 kg is confirmed once, and not at each weighing. */
function check(after: Weights | undefined, before: Weights | undefined): void {
  const field = after && implausibleWeight(after);
  if (!field) return;
  const { totalMg, remainingMg } = after;
  if (totalMg === before?.totalMg && (field === 'totalMg' || remainingMg === before.remainingMg)) return;
  const { t, grams } = ENGLISH;
  const question = t(`forms.spool.implausible.${field}`, { total: grams(totalMg), left: grams(remainingMg) });
  throw new HttpError(
    422,
    `${question} If so, add "anyway": true, or --anyway to a command.`,
    {},
    'implausibleWeight',
    {
      params: { field, totalMg, remainingMg },
    },
  );
}
