import { X } from 'lucide-react';
import { useFormContext, useWatch } from 'react-hook-form';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { plateName } from '#shared/domain/jobs/files.ts';
import { filamentsOf } from '#shared/domain/parts/plates.ts';
import { findPlate } from '#shared/domain/parts/plates.ts';
import type { Plate } from '#shared/domain/files/schema.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import { sameText } from '#shared/domain/text.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { SuggestField, TextField } from '../../../components/forms/fields.tsx';
import type { Values } from '../../../components/forms/resolver.ts';
import { MiddleCut } from '../../../components/middle-cut.tsx';
import { Swatch } from '../../../components/swatch.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../../store/replica/replica-store.ts';
import { MaterialField } from '../../filament/forms/product-fields.tsx';
import { coloursOf } from '../../filament/selectors.ts';
import { Thumbnail } from '../../files/thumbnail.tsx';
import { ProductIcon } from './add-lines.tsx';
import { lineField, lineKeys, parseSource, removeLine, storedIdOf } from './lines.ts';
import { ADD_FIELD, missingDetailsOf } from './order-schema.ts';
import { useSetValues } from './use-set-values.ts';

const useValue = (name: string): string => useWatch<Partial<Values>>({ name }) ?? '';

type LineRowsProps = Readonly<{
  order: Order | undefined;
  /** The order has ended, so only its prices can change. */
  isLocked: boolean;
}>;

export function LineRows(props: LineRowsProps) {
  const { t } = useTranslator();
  const [stored, added, removed] = useWatch<Values>({ name: ['stored', 'added', 'removed'] });
  const keys = lineKeys({ stored, added, removed });
  if (keys.length === 0) return <p className="order-drop muted">{t('orderScreens.form.drop')}</p>;
  return (
    <div className="order-lines">
      {keys.map((key) => (
        <LineRow key={key} line={key} {...props} />
      ))}
    </div>
  );
}

/** What the line orders, as far as the shop still has it. */
function useSubject(line: string, order: Order | undefined) {
  const source = parseSource(useValue(lineField(line, 'source')));
  const stored = order?.lines.find(({ id }) => id === storedIdOf(line));
  const sku = 'sku' in source ? source.sku : null;
  const fileId = 'sku' in source ? null : source.fileId;
  const files = useTable('files');
  const product = useReplica(({ tables }) =>
    stored || sku === null
      ? undefined
      : [...tables.products.values()].find((one) => !one.retired && one.sku === sku),
  );
  const file = files.get(fileId ?? '');
  const plate = file && 'fileId' in source ? findPlate(file, source.plateIndex) : undefined;
  const name = stored?.name ?? product?.name ?? sku ?? (file && plate && plateName(file, plate.index));
  return { name, sku, file, plate, missing: missingDetailsOf({ files }, source) };
}

function LineRow({ line, order, isLocked }: LineRowsProps & Readonly<{ line: string }>) {
  const { t } = useTranslator();
  const { setFocus } = useFormContext<Values>();
  const setValues = useSetValues();
  const { name = t('jobFiles.deleted'), sku, file, plate, missing } = useSubject(line, order);
  const remove = () => {
    setValues((values) => removeLine(values, line));
    setFocus(ADD_FIELD);
  };
  return (
    <div role="group" className="order-line" aria-label={name}>
      <div className="order-line-name">
        {file ? <Thumbnail file={file} plateIndex={plate?.index} /> : <ProductIcon />}
        <div>
          <MiddleCut text={name} />
          <p className="hint truncate">{plate ? <PlateFacts line={line} plate={plate} /> : sku}</p>
        </div>
      </div>
      {!isLocked && (
        <TextField name={lineField(line, 'quantity')} label={t('orderScreens.quantity')} numeric />
      )}
      {!isLocked && plate && filamentsOf(plate).length === 1 && <ColourField line={line} plate={plate} />}
      <TextField name={lineField(line, 'priceCents')} label={t('orderScreens.unitPrice')} numeric />
      {!isLocked && (
        <>
          <button
            type="button"
            className="button icon quiet"
            aria-label={t('orderScreens.form.remove', { name })}
            title={t('orderScreens.form.remove', { name })}
            onClick={remove}
          >
            <X size={15} />
          </button>
          {missing.length > 0 && <MissingDetails line={line} missing={missing} />}
          {order && <StartsAgain line={line} order={order} />}
        </>
      )}
    </div>
  );
}

type PlateProps = Readonly<{ line: string; plate: Plate }>;

/** Says that the quantity counts parts, and how many a plate has. */
function PlateFacts({ line, plate }: PlateProps) {
  const { t, number } = useTranslator();
  const perPlate = plate.objectCount ?? 1;
  const plates = Math.ceil(Number(useValue(lineField(line, 'quantity'))) / perPlate);
  return joinFacts(
    distinct(plate.filaments.flatMap(({ material }) => material ?? [])).join(', '),
    t('orderScreens.form.perPlate', { number: number(perPlate) }),
    plates > 0 && t('orderScreens.form.plates', { count: plates }),
  );
}

function ColourField({ line, plate }: PlateProps) {
  const translator = useTranslator();
  const filaments = useTable('filaments');
  const [filament] = plate.filaments;
  const material = useValue(lineField(line, 'material')).trim() || filament?.material;
  const colour = useValue(lineField(line, 'colour')).trim() || filament?.colourHex;
  return (
    <SuggestField
      name={lineField(line, 'colour')}
      label={translator.t('forms.fields.colour')}
      placeholder={
        filament?.colourHex
          ? formatMaterial(translator, { colour: filament.colourHex })
          : translator.t('forms.choose.anyColour')
      }
      suggestions={coloursOf(filaments, material ?? '')}
      icon={colour && <Swatch colour={colour} />}
    />
  );
}

function MissingDetails({ line, missing }: Readonly<{ line: string; missing: readonly string[] }>) {
  const { t } = useTranslator();
  return (
    <div className="order-line-details">
      <p className="hint">{t('orderScreens.form.notStated')}</p>
      {missing.includes('material') && (
        <MaterialField name={lineField(line, 'material')} label={t('files.missing.material')} />
      )}
      {missing.includes('weightMg') && (
        <TextField name={lineField(line, 'weightMg')} label={t('files.missing.weightMg')} numeric />
      )}
    </div>
  );
}

/** Another colour or material makes it another part. */
function StartsAgain({ line, order }: Readonly<{ line: string; order: Order }>) {
  const { t } = useTranslator();
  const stored = order.lines.find(({ id }) => id === storedIdOf(line));
  const colour = useValue(lineField(line, 'colour'));
  const material = useValue(lineField(line, 'material'));
  const hasBegun = useReplica(({ tables }) =>
    order.items.some(
      (item) =>
        item.line === stored?.id &&
        (item.printed + item.fromStock > 0 ||
          item.jobs.some((id) => (tables.jobs.get(id)?.running ?? 0) > 0)),
    ),
  );
  const isSame =
    sameText(colour.trim(), stored?.colour ?? '') && sameText(material.trim(), stored?.material ?? '');
  return (
    <p role="status" className="order-line-warning">
      {hasBegun && !isSame && t('orderScreens.form.startsAgain')}
    </p>
  );
}
