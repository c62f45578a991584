import { X } from 'lucide-react';
import { useState } from 'react';
import { type Purchase, putOnOrder } from '#shared/domain/buying/to-buy.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import { Allowed } from '../../components/allowed.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { openDialog } from '../../store/ui-store.ts';

type Props = Readonly<{ purchase: Purchase; name: string }>;

/** People order filament in spools, and parts in pieces. */
const unitOf = ({ kind, packSize }: Purchase) => (kind === 'part' ? 1 : packSize);

/** Sets how many spools or pieces are on order. A filament that the shop has never had is added for that. */
function setOnOrder(purchase: Purchase, count: number): CommandInput {
  if (purchase.kind === 'part') return putOnOrder(purchase.part, count);
  const mark = { type: 'filament.markOrdered', spools: count } as const;
  if (purchase.kind === 'filament') return { ...mark, id: purchase.filament.id };
  const id = `F-${Date.now().toString(36)}`;
  const { material, colour } = purchase;
  return {
    type: 'batch',
    commands: [
      { type: 'filament.create', id, material, colour: colour ?? '' },
      { ...mark, id },
    ],
  };
}

export function PurchaseActions(props: Props) {
  const { onOrder, packsToOrder } = props.purchase;
  return (
    <div className="to-buy-actions">
      {onOrder > 0 && <OnOrder {...props} />}
      {packsToOrder > 0 && <ToOrder {...props} />}
    </div>
  );
}

function ToOrder({ purchase, name }: Props) {
  const { t } = useTranslator();
  const runCommand = useRunCommand();
  const unit = unitOf(purchase);
  const [text, setText] = useState(String((purchase.packsToOrder * purchase.packSize) / unit));
  const count = /^\d{1,6}$/.test(text.trim()) ? Number(text) : 0;
  // Any colour will do, so there is no filament to put on order.
  const isOpen = purchase.kind === 'material' && purchase.colour === null;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (count > 0 && !isOpen) runCommand(setOnOrder(purchase, purchase.onOrder / unit + count), 'page');
      }}
    >
      <input
        type="text"
        inputMode="numeric"
        className="numeric"
        aria-label={t('buying.howMany', { name })}
        aria-invalid={count === 0}
        value={text}
        onChange={({ target }) => setText(target.value)}
      />
      <span className="to-buy-unit">
        {t(purchase.kind === 'part' ? 'buying.pieces' : 'buying.spools', { count })}
      </span>
      {!isOpen && (
        <Allowed needs={purchase.kind === 'part' ? 'part.receive' : 'filament.markOrdered'}>
          <button type="submit" className="button" disabled={count === 0}>
            {t('buying.markOrdered')}
          </button>
        </Allowed>
      )}
    </form>
  );
}

function OnOrder({ purchase, name }: Props) {
  const { t, number } = useTranslator();
  const runCommand = useRunCommand();
  const count = purchase.onOrder / unitOf(purchase);
  const receive = () => {
    if (purchase.kind === 'part') runCommand({ type: 'part.receive', id: purchase.part.id }, 'page');
    if (purchase.kind === 'filament')
      openDialog({ form: 'spool.create', filament: purchase.filament.id, count });
  };
  const forget = t('buying.notOrdered', { name });
  return (
    <div>
      {t('buying.onOrder', { number: number(count) })}
      <Allowed needs={purchase.kind === 'part' ? 'part.receive' : 'filament.markOrdered'}>
        <button type="button" className="button" onClick={receive}>
          {t('buying.arrived')}
        </button>
        <button
          type="button"
          className="button icon quiet"
          aria-label={forget}
          title={forget}
          onClick={() => runCommand(setOnOrder(purchase, 0), 'page')}
        >
          <X size={16} />
        </button>
      </Allowed>
    </div>
  );
}
