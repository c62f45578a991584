import type { ItemOf } from '#shared/attention/item.ts';
import { ownModelName } from '#shared/domain/machines/models.ts';
import { DialogButton } from '../../components/dialog-button.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { CommandButton } from './buttons.tsx';

/** One button for each model that the waiting files suggest, and one for any other. */
export function ModelAnswers({ item: { subject, suggestions } }: Readonly<{ item: ItemOf<'model'> }>) {
  const { t } = useTranslator();
  const { id } = subject;
  return (
    <>
      {suggestions.map((suggestion) => (
        <CommandButton
          key={`${suggestion.maker} ${suggestion.model}`}
          needs="printer.edit"
          command={{ type: 'printer.edit', id, ...suggestion }}
          printer={id}
        >
          {suggestions.length === 1 ? t('attention.model.yes') : ownModelName(suggestion)}
        </CommandButton>
      ))}
      <DialogButton needs="printer.edit" dialog={{ form: 'printer.edit', id }}>
        {t(suggestions.length > 0 ? 'attention.model.other' : 'attention.model.choose')}
      </DialogButton>
    </>
  );
}
