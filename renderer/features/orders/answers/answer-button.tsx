import { DialogButton } from '../../../components/dialog-button.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';

export function AnswerButton() {
  return (
    <DialogButton needs="product.answer" dialog={{ form: 'orders.answer' }}>
      {useTranslator().t('optionScreens.answers.open')}
    </DialogButton>
  );
}
