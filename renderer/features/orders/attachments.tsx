/** The customer's drawings and notes. */
import { Download, Paperclip, X } from 'lucide-react';
import { useWatch } from 'react-hook-form';
import type { Attachment } from '#shared/domain/files/attachment-schema.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { useAllows } from '../../store/access/auth-store.ts';
import { useClients } from '../../store/clients.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { showMessage } from '../../store/ui-store.ts';
import { attachmentChanges, detach, withChanges } from './form/attachments.ts';
import { useSetValues } from './form/use-set-values.ts';

export function OrderAttachments({ order }: Readonly<{ order: Order }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { library } = useClients();
  const canDownload = useAllows()('files.download');
  if (order.attachments.length === 0) return null;
  const download = async (attachment: Attachment) => {
    const error = await library.downloadAttachment(order.id, attachment, translator);
    if (error !== null) showMessage(`order:${order.id}`, error);
  };
  return (
    <section aria-labelledby="order-attachments">
      <h2 id="order-attachments" className="section-title">
        {t('sales.attachments.title')}
      </h2>
      <ul className="attachments">
        {order.attachments.map((attachment) => (
          <li key={attachment.id}>
            {canDownload ? (
              <button
                type="button"
                className="button"
                aria-label={t('sales.attachments.download', { name: attachment.name })}
                onClick={() => void download(attachment)}
              >
                <Download size={15} />
                <bdi>{attachment.name}</bdi>
              </button>
            ) : (
              <bdi>{attachment.name}</bdi>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}

export function FormAttachments({ stored = [] }: Readonly<{ stored: readonly Attachment[] | undefined }>) {
  const { t } = useTranslator();
  const setValues = useSetValues();
  const attachments = withChanges(stored, attachmentChanges(useWatch<Values>()));
  if (attachments.length === 0) return null;
  return (
    <ul className="attachments" aria-label={t('sales.attachments.title')}>
      {attachments.map(({ id, name }) => (
        <li key={id}>
          <Paperclip aria-hidden size={15} />
          <bdi>{name}</bdi>
          <button
            type="button"
            className="button icon quiet small"
            aria-label={t('orderScreens.form.remove', { name })}
            onClick={() => setValues((values) => detach(values, id))}
          >
            <X size={14} />
          </button>
        </li>
      ))}
    </ul>
  );
}
