/** The numbered picture of a mixed plate, in which a person sees whose is whose and taps the bad ones. */
import { useMemo } from 'react';
import { useFormContext, useWatch } from 'react-hook-form';
import type { Print } from '#shared/domain/model.ts';
import { objectsOf, type PlateObject } from '#shared/domain/orders/plate-objects.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { PlatePicture } from '../printers/controls/plate-picture.tsx';
import { SKIPPED } from '#shared/domain/prints/rejects.ts';
import { orderNumberOf } from '#shared/domain/orders/number.ts';

/** The form's field `badObjects` has their names, with spaces between them. */
export const namesIn = (text = ''): string[] => text.split(' ').filter(Boolean);

const outlineOf = ({ x, y }: PlateObject): [number, number][] =>
  x && y
    ? [
        [x[0], y[0]],
        [x[1], y[0]],
        [x[1], y[1]],
        [x[0], y[1]],
      ]
    : [];

const titleOf = ({ texts, part, name }: PlateObject) => texts.join(', ') || part || name;

export function BadObjects({ print }: Readonly<{ print: Print }>) {
  const { t } = useTranslator();
  const { setValue } = useFormContext<Values>();
  const bad = namesIn(useWatch<Values>({ name: 'badObjects' }));
  const tables = useReplica((replica) => replica.tables);
  const objects = useMemo(
    () =>
      objectsOf(tables, tables.prints.get(print.id) ?? print).map((object, position) => {
        const isOver = object.rejected !== null || object.use === 'discard';
        return { ...object, id: String(position), isOver };
      }),
    [tables, print],
  );
  const isBad = ({ name, isOver }: (typeof objects)[number]) => !isOver && bad.includes(name);
  function toggle(id: string): void {
    const name = objects[Number(id)]?.name ?? '';
    const names = bad.includes(name) ? bad.filter((other) => other !== name) : [...bad, name];
    setValue('badObjects', names.join(' '), { shouldDirty: true });
  }
  const shapes = objects.map((object) => ({
    id: object.id,
    name: titleOf(object),
    outline: outlineOf(object),
  }));
  return (
    <div className="mixed-objects">
      <p className="hint">{t('mixed.tapBad')}</p>
      <div className="skip-picker">
        <PlatePicture
          layout={{ bed: null, objects: shapes }}
          chosen={objects.filter(isBad).map(({ id }) => id)}
          skipped={objects.filter(({ isOver }) => isOver).map(({ id }) => id)}
          onToggle={toggle}
        />
        <ol aria-label={t('mixed.list')}>
          {objects.map((object, position) => (
            <li key={object.id}>
              <label className="check">
                <input
                  type="checkbox"
                  checked={isBad(object) || object.rejected !== null}
                  disabled={object.isOver}
                  onChange={() => toggle(object.id)}
                />
                <strong>{position + 1}</strong>
                <span className="wrap">
                  {titleOf(object)} · <Recipient object={object} />
                </span>
              </label>
            </li>
          ))}
        </ol>
      </div>
    </div>
  );
}

function Recipient({ object: { use, order, rejected } }: Readonly<{ object: PlateObject }>) {
  const { t } = useTranslator();
  if (use === 'discard') return <strong>{t('mixed.discard')}</strong>;
  const whose =
    use === 'order' && order ? `${order.customer} · ${orderNumberOf(order)}` : t('mixed.forStock');
  const reason = rejected === SKIPPED ? t('controls.skip.skipped') : rejected;
  return <span className="muted">{[whose, reason].filter(Boolean).join(' · ')}</span>;
}
