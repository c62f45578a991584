/** What the table's button does, given what a person has ticked and chosen. An empty field takes the suggestion. */
import type { SingleInput } from '#shared/domain/commands.ts';
import { batchLimiter } from '#shared/transfer/listings/batch.ts';
import { listingCommands, type Outcome } from '#shared/transfer/listings/commands.ts';
import type { Contents, ListingShop, Match, Size } from '#shared/transfer/listings/match.ts';
import { checksumOf } from '#shared/transfer/listings/seen.ts';
import { variantKey } from '#shared/domain/catalogue/variants.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import { splitKeys } from '../../orders/form/lines.ts';

const idOf = ({ listing: { key, line } }: Match) => checksumOf(`${key} ${line}`);
export const tickField = (match: Match) => `add-${idOf(match)}`;
export const partField = (match: Match, { values }: Size) =>
  `part-${idOf(match)}-${checksumOf(variantKey(values))}`;

/** `byHand`, or `parts:PT-0001,PT-0002`. */
export const formatContents = (contents: Contents): string =>
  contents === 'byHand' ? contents : `parts:${contents.map(encodeURIComponent).join()}`;

export const parseContents = (text: string): Contents =>
  text === 'byHand' ? text : splitKeys(text.replace('parts:', '')).map(decodeURIComponent);

export function contentsOf(values: Partial<Values>, match: Match, size: Size): Contents {
  const chosen = values[partField(match, size)];
  return chosen ? parseContents(chosen) : size.suggested;
}

export const mayBeAdded = ({ problem }: Match): boolean =>
  problem === null || ['draft', 'notPhysical', 'sharedSku'].includes(problem.code);

const isTicked = (values: Partial<Values>, match: Match) =>
  mayBeAdded(match) && (values[tickField(match)] ?? (match.problem ? 'no' : 'yes')) === 'yes';

export type Confirmation = Readonly<{
  outcomes: ReadonlyMap<Match, Outcome | 'unticked'>;
  /** As many as fit into one batch. */
  commands: SingleInput[];
  later: number;
}>;

function confirmationOf(shop: ListingShop, matches: readonly Match[], values: Partial<Values>): Confirmation {
  const commandFor = listingCommands(shop);
  const outcomeOf = (match: Match) =>
    isTicked(values, match)
      ? commandFor(
          match,
          match.sizes.map((size) => contentsOf(values, match, size)),
        )
      : 'unticked';
  const outcomes = new Map(matches.map((match) => [match, outcomeOf(match)] as const));
  const all = [...outcomes.values()].filter((outcome) => typeof outcome !== 'string');
  const commands = all.filter(batchLimiter());
  return { outcomes, commands, later: all.length - commands.length };
}

/** The table, the button and its label all ask about the same values, which takes a while for 2,000 variants. */
export function confirmer(shop: ListingShop, matches: readonly Match[]) {
  let last: Readonly<{ key: string; confirmation: Confirmation }> | undefined;
  return (values: Partial<Values>): Confirmation => {
    const key = JSON.stringify(values);
    if (last?.key !== key) last = { key, confirmation: confirmationOf(shop, matches, values) };
    return last.confirmation;
  };
}
