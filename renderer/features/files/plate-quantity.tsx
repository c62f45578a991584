import { useState } from 'react';
import { entryOf } from '#shared/domain/parts/plates.ts';
import type { PlateRef } from '#shared/domain/parts/schema.ts';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useAllows } from '../../store/access/auth-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { partOfPlate } from './parts.ts';

/** How many of its part a plate makes. It saves by itself, on Enter or when left, so it also works inside a form. */
export function PlateQuantity({ plate, of }: Readonly<{ plate: PlateRef; of: string | null | undefined }>) {
  const { t } = useTranslator();
  const runCommand = useRunCommand();
  const [typed, setTyped] = useState<string | null>(null);
  const part = partOfPlate(useTable('parts'), plate, of);
  const mayChange = useAllows()('part.edit');
  const entry = entryOf(part, plate);
  if (part === undefined || entry === undefined) return null;
  const { fileId, plateIndex, quantity } = entry;
  const isGuess = entry.quantityFrom === 'guess';
  const guess = isGuess && <span className="tag">{t('files.quantity.guess')}</span>;
  if (!mayChange)
    return (
      <div className="plate-quantity">
        {quantity} {t('files.quantity.perPlate')} {guess}
      </div>
    );
  const scope = `plate:${fileId}/${plateIndex}`;
  const save = (value: number) =>
    runCommand({ type: 'part.setPlate', id: part.id, fileId, plate: plateIndex, quantity: value }, scope);
  const saveTyped = () => {
    if (typed) save(Number(typed));
    setTyped(null);
  };
  return (
    <div className="plate-quantity">
      <label>
        <input
          type="text"
          inputMode="numeric"
          aria-label={t('files.quantity.label', { name: part.name })}
          value={typed ?? quantity}
          onFocus={({ target }) => target.select()}
          onChange={({ target }) => setTyped(target.value.replace(/\D/g, ''))}
          onBlur={saveTyped}
          onKeyDown={(event) => {
            if (event.key !== 'Enter') return;
            event.preventDefault();
            saveTyped();
          }}
        />
        {t('files.quantity.perPlate')}
      </label>
      {guess}
      {isGuess && (
        <button
          type="button"
          className="button"
          // Keeps the focus in the field, which would otherwise save as well.
          onMouseDown={(event) => event.preventDefault()}
          // On Today, a second click would answer for the part's next plate.
          onClick={() => (typed ? saveTyped() : save(quantity))}
        >
          {t('files.quantity.confirm', { number: typed || quantity })}
        </button>
      )}
      <InlineNotice scope={scope} />
    </div>
  );
}
