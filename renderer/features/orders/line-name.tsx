import { useShallow } from 'zustand/react/shallow';
import { formatMadeOf } from '#shared/contract/blocker-messages.ts';
import { goodPartsOf, type OrderItem } from '#shared/domain/orders/schema.ts';
import type { LineProgress } from '#shared/domain/orders/progress.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { Swatch } from '../../components/swatch.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { LineParts } from '../buying/line-parts.tsx';
import { partHref } from '../files/parts.ts';
import { shadeOf } from '../files/printed-colour.ts';
import { PartThumbnail } from '../files/thumbnail.tsx';
import { type Catalogue, contentsOf, withoutShownColour } from './colours.ts';
import { shownSku } from './format-order.ts';
import { LineValues } from './line-values.tsx';

export const useCatalogue = (): Catalogue =>
  useReplica(
    useShallow(({ tables: { parts, files, products, settings } }) => ({ parts, files, products, settings })),
  );

/** A colour's name is drawn in the shade of the shop's filament of that name, if there is one. */
export function NamedSwatch({ colour }: Readonly<{ colour: string }>) {
  const hex = useReplica(({ tables }) => shadeOf(tables, colour));
  return <Swatch hex={hex} colour={colour} />;
}

/** The customer reads a slip, so it has no links or progress. */
type SlipProps = Readonly<{ onSlip?: boolean }>;

/** A line's picture, name and colour, and the parts of a product that has several. */
export function LineName({ line, items, onSlip = false }: Pick<LineProgress, 'line' | 'items'> & SlipProps) {
  const translator = useTranslator();
  const { t, number } = translator;
  const [first] = items;
  const catalogue = useCatalogue();
  const shownColours = items
    .flatMap((item) => contentsOf(catalogue, item))
    .flatMap(({ colours }) => colours.map(({ colour }) => colour));
  const isKit = items.length > 1 || items.some(({ perUnit }) => perUnit > 1);
  const linked = (name: string, item?: OrderItem) =>
    item && !onSlip ? <a href={partHref(item.part)}>{name}</a> : name;
  const amountOf = (item: OrderItem) =>
    onSlip
      ? `${number(item.wanted)} × `
      : `${t('jobs.copies', { done: number(goodPartsOf(item)), copies: number(item.wanted) })} · `;
  return (
    <div className="order-line-name">
      <PartThumbnail part={first?.part} colour={first?.colour} />
      <div className="file">
        <strong>{linked(line.name, isKit ? undefined : first)}</strong>
        <p className="order-line-facts">
          <span>{joinFacts(shownSku(line), !first && line.colour)}</span>
          {first && !isKit && <Colours item={first} onSlip={onSlip} />}
        </p>
        <LineValues values={withoutShownColour(line.values, shownColours)} />
        {isKit &&
          items.map((item, position) => (
            <p key={position} className="order-line-facts">
              <span>
                {amountOf(item)}
                {linked(item.name, item)}
              </span>
              <Colours item={item} onSlip={onSlip} />
            </p>
          ))}
        <LineParts line={line} />
      </div>
    </div>
  );
}

function Colours({ item, onSlip }: Readonly<{ item: OrderItem }> & SlipProps) {
  const translator = useTranslator();
  const contents = contentsOf(useCatalogue(), item);
  const anyColour = onSlip && contents.length === 1 ? '' : translator.t('forms.choose.anyColour');
  return contents.map((entry, position) => (
    <span key={position} className="colour-name">
      {entry.colours.map((colour) => (
        <NamedSwatch key={colour.colour} colour={colour.colour} />
      ))}
      {contents.length > 1 && `${translator.number(entry.quantity)} × `}
      {joinFacts(formatMadeOf(translator, entry), entry.colours.length === 0 && anyColour)}
    </span>
  ));
}
