import { FormProvider } from 'react-hook-form';
import { z } from 'zod';
import { CloseButton, Modal } from '../components/modal.tsx';
import { closeDialog } from '../store/ui-store.ts';
import { useTranslator } from '../store/preferences/language-store.ts';
import { OperatorName, pickOperator } from '../store/preferences/operator-store.ts';
import { TextField } from '../components/forms/fields.tsx';
import { useDraftForm } from '../components/forms/use-draft-form.ts';
import { DraftPrompt } from '../components/forms/draft-prompt.tsx';

const schema = z.object({ name: OperatorName });

/** Adds an operator name, which can then be selected from the menu. */
export function OperatorForm() {
  const { t } = useTranslator();
  const { form } = useDraftForm(schema, { name: '' });
  return (
    <Modal
      title={t('shell.operator.ask')}
      description={t('shell.operator.description')}
      onClose={closeDialog}
    >
      <FormProvider {...form}>
        <form
          noValidate
          onSubmit={(event) =>
            void form.handleSubmit(({ name }) => {
              pickOperator(name);
              closeDialog();
            })(event)
          }
        >
          <DraftPrompt />
          <fieldset className="fields">
            <TextField
              name="name"
              label={t('shell.operator.name')}
              placeholder={t('forms.example', { example: 'Ada' })}
            />
          </fieldset>
          <footer className="modal-foot">
            <CloseButton />
            <button type="submit" className="button primary">
              {t('shell.operator.use')}
            </button>
          </footer>
        </form>
      </FormProvider>
    </Modal>
  );
}
