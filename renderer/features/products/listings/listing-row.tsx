import { formatListingProblem } from '#shared/contract/listings.ts';
import { titleOf } from '#shared/domain/catalogue/title.ts';
import { variantName } from '#shared/domain/catalogue/variants.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { distinct } from '#shared/lib/arrays.ts';
import type { Outcome } from '#shared/transfer/listings/commands.ts';
import { lacksSku, type Match, type Size } from '#shared/transfer/listings/match.ts';
import { PickerField } from '../../../components/forms/picker-field.tsx';
import type { PickerOption } from '../../../components/forms/picker-rows.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { partOption, printableParts } from '../../today/record-pickers.tsx';
import { useLibrary } from '../../files/parts.ts';
import { useMoney } from '../../orders/figures.tsx';
import { useSetValues } from '../../orders/form/use-set-values.ts';
import { NamedSwatch } from '../../orders/line-name.tsx';
import { contentsOf, formatContents, mayBeAdded, parseContents, partField, tickField } from './confirm.ts';

type RowProps = Readonly<{
  match: Match;
  values: Partial<Values>;
  outcome: Outcome | 'unticked' | undefined;
}>;

export function ListingRow({ match, values, outcome }: RowProps) {
  const translator = useTranslator();
  const { t } = translator;
  const money = useMoney();
  const setValues = useSetValues();
  const { listing, product, problem, sizes } = match;
  const name = titleOf(listing.title);
  const prices = [listing, ...listing.variants].flatMap(({ priceCents }) => priceCents ?? []);
  const range = prices.length > 0 ? distinct([Math.min(...prices), Math.max(...prices)]) : [];
  const hasParts = product !== undefined || sizes.some((size) => contentsOf(values, match, size).length > 0);
  const isAdded = typeof outcome === 'object';
  const command = isAdded && outcome.type === 'product.create' ? outcome : undefined;
  return (
    <tr aria-label={name}>
      <th scope="row">
        <label className="check" title={listing.title}>
          <input
            type="checkbox"
            checked={isAdded}
            disabled={!mayBeAdded(match) || !hasParts || outcome === 'same'}
            onChange={({ target }) =>
              setValues(() => ({ [tickField(match)]: target.checked ? 'yes' : 'no' }))
            }
          />
          {name}
        </label>
        <p className="hint">
          {joinFacts(match.sku !== listing.title && match.sku, range.map(money).join('–'))}
        </p>
        {problem && (
          <p className="job-tone" data-tone="task">
            {formatListingProblem(translator, problem)}
          </p>
        )}
        {product && !problem && <p className="hint">{t('listings.updates', { name: product.name })}</p>}
        {!product && lacksSku(listing) && <p className="hint">{t('listings.notes.noSku')}</p>}
      </th>
      <td>
        <Options match={match} />
        {command?.options?.some(({ kind }) => kind === 'text') && <p>{t('listings.text')}</p>}
      </td>
      <td>
        {mayBeAdded(match) &&
          sizes.map((size) => (
            <PartField key={partField(match, size)} match={match} size={size} values={values} />
          ))}
      </td>
    </tr>
  );
}

function Options({ match: { listing, options, sizes, product } }: Readonly<{ match: Match }>) {
  const { t } = useTranslator();
  return listing.options.map(({ name, values }) => {
    const option = options.find((own) => own.name === name);
    const known = values.filter((value) => option?.values.some((entry) => entry.value === value));
    const unknown = values.filter((value) => !known.includes(value));
    const changesNothing =
      !product &&
      option?.kind === 'parts' &&
      !option.parameter &&
      values.length > 1 &&
      sizes.some(({ suggested }) => suggested !== 'byHand') &&
      !sizes[0]?.values.some((value) => value.option === name);
    return (
      <p key={name} className="order-line-facts">
        <span className="muted">{name}:</span>
        {option?.kind === 'colour' ? (
          known.map((colour) => (
            <span key={colour} className="colour-name">
              <NamedSwatch colour={colour} />
              {colour}
            </span>
          ))
        ) : (
          <span>
            {known.join(', ')}
            {changesNothing && ` (${t('listings.sameParts')})`}
          </span>
        )}
        {unknown.length > 0 && <span>{t('listings.asked', { values: unknown.join(', ') })}</span>}
      </p>
    );
  });
}

function PartField({ match, size, values }: Pick<RowProps, 'match' | 'values'> & Readonly<{ size: Size }>) {
  const translator = useTranslator();
  const { t } = translator;
  const library = useLibrary();
  const { candidates, suggested } = size;
  const name = partField(match, size);
  const offered = () => [
    ...candidates.map((part) => formatContents([part])),
    ...(candidates.length > 1 ? [formatContents(candidates)] : []),
    ...(match.product || size.values.length > 0 ? [] : [formatContents('byHand')]),
    formatContents([]),
    ...printableParts(library).flatMap((part) => (candidates.includes(part) ? [] : formatContents([part]))),
  ];
  const describe = (value: string): PickerOption => {
    const contents = value ? parseContents(value) : suggested;
    if (contents === 'byHand') return { value, title: t('listings.byHand') };
    const [first, ...others] = contents.map((part) => partOption(translator, library, part));
    if (first === undefined) return { value, title: t(value ? 'listings.noPart' : 'listings.choose') };
    const names = [first, ...others].map(({ title }) => title).join(' + ');
    return others.length > 0 ? { value, title: t('listings.allParts', { names }) } : { ...first, value };
  };
  const isOpen = !values[name] && (suggested.length === 0 || suggested === 'byHand');
  const reason = candidates.length > 1 ? 'manyParts' : 'noPart';
  return (
    <div className="listing-part" data-sized={size.values.length > 0}>
      <PickerField
        name={name}
        label={variantName(size) || t('listings.partFor', { name: titleOf(match.listing.title) })}
        values={offered}
        describe={describe}
        {...(isOpen && { hint: t(`listings.notes.${reason}`) })}
      />
    </div>
  );
}
