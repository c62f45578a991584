/** Another scale is another part, so scaling gives that part to one line, or to the orders that a person ticks. */
import { useId, useState } from 'react';
import { z } from 'zod';
import type { SingleInput } from '#shared/domain/commands.ts';
import { orderNumberOf } from '#shared/domain/orders/number.ts';
import type { Order, Part, Shop } from '#shared/domain/model.ts';
import { isClosed } from '#shared/domain/orders/schema.ts';
import { scaleOf, SliceSettings } from '#shared/domain/parts/schema.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { CheckboxField } from '../../components/forms/fields.tsx';
import { useAskCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { closeDialog, openDialog } from '../../store/ui-store.ts';
import { partHref } from '../files/parts.ts';
import { asOneCommand } from '../files/queue-plates.ts';

export type OnScale = (scalePercent: number) => void;

const scaling = ({ id }: Part, scalePercent: number) =>
  ({ type: 'part.slice', id, settings: { scalePercent } }) as const;

const ordersOf = ({ orders }: Shop, { id }: Part): Order[] =>
  [...orders.values()].filter((order) => !isClosed(order) && order.lines.some(({ part }) => part === id));

/** Returns a function that finds or adds the part at a scale, and passes on its id. */
export function useScaledPart(scope: string) {
  const ask = useAskCommand();
  return async (part: Part, scalePercent: number, onScaled: (id: string) => void) => {
    const outcome = await ask(scaling(part, scalePercent), scope);
    if (outcome.kind === 'accepted') onScaled(outcome.id);
  };
}

/** Returns a function that opens the part at a scale. If orders have this one, it first asks which of them move. */
export function useScale(part: Part, scope: string): OnScale {
  const scale = useScaledPart(scope);
  return (scalePercent) => {
    if (ordersOf(useReplica.getState().tables, part).length > 0)
      return openDialog({ form: 'part.scale', id: part.id, scalePercent });
    void scale(part, scalePercent, (id) => {
      closeDialog();
      location.hash = partHref(id);
    });
  };
}

export function ScaleField({ part, onScale }: Readonly<{ part: Part; onScale: OnScale }>) {
  const { t } = useTranslator();
  const id = useId();
  const [typed, setTyped] = useState<string | null>(null);
  const scale = SliceSettings.shape.scalePercent.safeParse(Number(typed?.replace(',', '.').replace('%', '')));
  const save = () => {
    if (scale.success && scale.data !== scaleOf(part)) onScale(scale.data);
    setTyped(null);
  };
  return (
    <div className="field scale-field">
      <label htmlFor={id}>{t('slicing.settings.scalePercent')}</label>
      <input
        id={id}
        type="text"
        inputMode="decimal"
        aria-invalid={typed !== null && !scale.success}
        value={typed ?? scaleOf(part)}
        onFocus={({ target }) => target.select()}
        onChange={({ target }) => setTyped(target.value)}
        onBlur={save}
        onKeyDown={(event) => {
          if (event.key !== 'Enter') return;
          event.preventDefault();
          save();
        }}
      />
    </div>
  );
}

const withPart = ({ id, lines }: Order, from: string, to: string): SingleInput => ({
  type: 'order.edit',
  id,
  lines: lines.map(({ id: line, quantity, part, material, priceCents }) => ({
    id: line,
    quantity,
    ...(part === from && { part: to, material, priceCents }),
  })),
});

const ticks = z.record(z.string(), z.string());
const fieldOf = (position: number) => `order${position}`;

export function ScalePart({ part, scalePercent }: Readonly<{ part: Part; scalePercent: number }>) {
  const { t, number } = useTranslator();
  const ask = useAskCommand();
  const [orders] = useState(() => ordersOf(useReplica.getState().tables, part));
  return (
    <CommandForm
      title={t('slicing.scale.title', { name: part.name, percent: number(scalePercent) })}
      description={t('slicing.scale.description')}
      submit={t('slicing.scale.submit')}
      schema={ticks}
      defaults={Object.fromEntries(
        orders.map((_, position) => [fieldOf(position), orders.length === 1 ? 'yes' : '']),
      )}
      command={() => scaling(part, scalePercent)}
      onSaved={(id, values) => {
        const current = useReplica.getState().tables.orders;
        const ticked = orders.flatMap((order, position) =>
          values[fieldOf(position)] ? (current.get(order.id) ?? []) : [],
        );
        if (ticked.length > 0)
          void ask(asOneCommand(ticked.map((order) => withPart(order, part.id, id))), 'page');
        location.hash = partHref(id);
      }}
    >
      {orders.map((order, position) => (
        <CheckboxField
          key={order.id}
          name={fieldOf(position)}
          label={joinFacts(order.customer, orderNumberOf(order))}
        />
      ))}
    </CommandForm>
  );
}
