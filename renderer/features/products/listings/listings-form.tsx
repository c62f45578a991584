import { useMemo, useState } from 'react';
import { useWatch } from 'react-hook-form';
import { z } from 'zod';
import type { Listing } from '#shared/contract/listings.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { type Match, matchListings } from '#shared/transfer/listings/match.ts';
import { CommandForm } from '../../../components/forms/command-form.tsx';
import type { Values } from '../../../components/forms/resolver.ts';
import { useDebounced } from '../../../lib/use-debounced.ts';
import { routeHref } from '../../../shell/route.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useTable } from '../../../store/replica/replica-store.ts';
import { useLibrary } from '../../files/parts.ts';
import { Suggestions } from '../../files/suggestions.tsx';
import { CurrencyOffer } from '../../imports/currency-offer.tsx';
import { type Confirmation, confirmer } from './confirm.ts';
import { ListingRow } from './listing-row.tsx';
import { openListings } from './open-listings.ts';

const ROWS_AT_ONCE = 25;
/** Matching 2,000 variants takes a while, so it does not follow each of the changes that a drop of files or a save makes. */
const DEBOUNCE_MS = 500;
const SCHEMA = z.custom<Partial<Values>>();

type Confirm = (values: Partial<Values>) => Confirmation;

/** The suggestions follow the shop, so files that are dropped meanwhile find their listings. */
export function ListingsForm({ listings }: Readonly<{ listings: readonly Listing[] }>) {
  const { t } = useTranslator();
  const { parts, files } = useDebounced(useLibrary(), DEBOUNCE_MS);
  const products = useDebounced(useTable('products'), DEBOUNCE_MS);
  const filaments = useTable('filaments');
  const settings = useTable('settings');
  const { matches, confirm } = useMemo(() => {
    const shop = { parts, files, products, filaments, settings };
    const found = [...matchListings(shop, listings)];
    return { matches: found, confirm: confirmer(shop, found) };
  }, [parts, files, products, filaments, settings, listings]);
  const currency = listings.find((listing) => listing.currency !== null)?.currency ?? null;
  const isForeign = currency !== null && currency !== settingsOf({ settings }).currency;
  return (
    <CommandForm
      title={t('listings.title')}
      description={t('listings.check')}
      submit={<SubmitLabel confirm={confirm} />}
      wide
      schema={SCHEMA}
      defaults={{}}
      isBlocked={(values) => confirm(values).commands.length === 0}
      command={(values) => ({ type: 'batch', commands: confirm(values).commands })}
      onSaved={(_id, values) => {
        location.hash = routeHref('products');
        if (confirm(values).later > 0) openListings(listings);
      }}
    >
      <div className="listings">
        <CurrencyOffer currency={currency} />
        {isForeign && <p className="hint">{t('listings.notes.currency', { currency })}</p>}
        <Suggestions about={matches.flatMap(({ sizes }) => sizes.flatMap(({ candidates }) => candidates))} />
        <ListingTable matches={matches} confirm={confirm} />
      </div>
    </CommandForm>
  );
}

function SubmitLabel({ confirm }: Readonly<{ confirm: Confirm }>) {
  const { t, number } = useTranslator();
  const { commands } = confirm(useWatch<Values>());
  const updated = commands.filter(({ type }) => type === 'product.edit').length;
  const added = commands.length - updated;
  if (updated === 0) return t('listings.add', { count: added });
  if (added === 0) return t('listings.update', { count: updated });
  return t('listings.addAndUpdate', { added: number(added), updated: number(updated) });
}

const isSettled = ({ problem, sizes }: Match) =>
  problem === null && sizes.every(({ suggested }) => suggested.length > 0);

/** Those that need a look come first. One that is up to date is only counted. */
function ListingTable({ matches, confirm }: Readonly<{ matches: readonly Match[]; confirm: Confirm }>) {
  const { t } = useTranslator();
  const values = useWatch<Values>();
  const { outcomes, later } = confirm(values);
  const [shown, setShown] = useState(ROWS_AT_ONCE);
  const rows = matches
    .filter((match) => outcomes.get(match) !== 'same' || match.sizes.length > 0)
    .sort((a, b) => Number(isSettled(a)) - Number(isSettled(b)));
  const same = matches.filter((match) => outcomes.get(match) === 'same').length;
  const leftOut = matches.filter((match) => typeof outcomes.get(match) === 'string').length - same;
  return (
    <>
      <p role="status" className="muted">
        {[
          same > 0 && t('listings.same', { count: same }),
          leftOut > 0 && t('listings.leftOut', { count: leftOut }),
          later > 0 && t('listings.later', { count: later }),
        ]
          .filter(Boolean)
          .join(' ')}
      </p>
      {rows.length > 0 && (
        <table aria-label={t('listings.title')}>
          <thead>
            <tr>
              {(['listing', 'options', 'parts'] as const).map((column) => (
                <th key={column} scope="col">
                  {t(`listings.columns.${column}`)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.slice(0, shown).map((match) => (
              <ListingRow
                key={`${match.listing.key} ${match.listing.line}`}
                match={match}
                values={values}
                outcome={outcomes.get(match)}
              />
            ))}
          </tbody>
        </table>
      )}
      {rows.length > shown && (
        <button type="button" className="button" onClick={() => setShown(2 * shown)}>
          {t('listings.more')}
        </button>
      )}
    </>
  );
}
