import { Copy } from 'lucide-react';
import { useId, useState } from 'react';
import { renderSVG } from 'uqr';
import type { z } from 'zod';
import { NewToken } from '#shared/contract/access.ts';
import type { LanEndpoint } from '#shared/contract/lan.ts';
import { TextField } from '../../components/forms/fields.tsx';
import { CloseButton, Modal } from '../../components/modal.tsx';
import { copyText } from '../../lib/clipboard.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { AccessForm } from './access-form.tsx';
import { RoleField } from './person-dialogs.tsx';
import { useClients } from '../../store/clients.ts';

type CreateTokenProps = Readonly<{
  /** Pairs a tablet: the token is shown as a link to this server. */
  endpoint?: LanEndpoint;
  onClose: () => void;
}>;

/** Creates a token and shows it once. */
export function CreateToken({ endpoint, onClose }: CreateTokenProps) {
  const { t } = useTranslator();
  const { manage } = useClients().access;
  const [token, setToken] = useState<string>();
  const text = endpoint === undefined ? 'tokens' : 'tablets';
  const send = async (body: z.output<typeof NewToken>) => {
    const answer = await manage({ type: 'createToken', ...body });
    if (answer.ok) setToken(answer.token);
    return answer;
  };
  return (
    <Modal
      title={t(`account.${text}.create`)}
      description={t(`account.${text}.${token === undefined ? 'before' : 'after'}`)}
      onClose={onClose}
    >
      {token === undefined ? (
        <AccessForm
          staysOpen
          submit={t(`account.${text}.submit`)}
          schema={NewToken}
          defaults={{ scope: 'operator' }}
          send={send}
          onClose={onClose}
        >
          <TextField name="name" label={t('account.name')} />
          <RoleField name="scope" label={t('account.tokens.scope')} />
        </AccessForm>
      ) : (
        <ShowToken token={token} endpoint={endpoint} />
      )}
    </Modal>
  );
}

function ShowToken({ token, endpoint }: Pick<CreateTokenProps, 'endpoint'> & Readonly<{ token: string }>) {
  const { t } = useTranslator();
  const id = useId();
  const origins = endpoint?.origins ?? [];
  const [origin, setOrigin] = useState(origins[0]);
  const [status, setStatus] = useState('');
  const text = origin === undefined ? token : `${origin}/#token=${token}`;
  return (
    <div className="invitation">
      {origin !== undefined && (
        <img
          className="invitation-qr"
          alt={t('account.tablets.qr')}
          src={`data:image/svg+xml,${encodeURIComponent(renderSVG(text))}`}
        />
      )}
      {origins.length > 1 && (
        <div className="invitation-method">
          <label htmlFor={id}>{t('account.tablets.address')}</label>
          <select id={id} value={origin} onChange={(event) => setOrigin(event.target.value)}>
            {origins.map((option) => (
              <option key={option}>{option}</option>
            ))}
          </select>
        </div>
      )}
      <code lang="en" className="invitation-text">
        {text}
      </code>
      {endpoint !== undefined && (
        <p className="muted">
          {t('account.tablets.warning')} <span className="fingerprint">{endpoint.fingerprint}</span>
        </p>
      )}
      <footer className="modal-foot">
        <span role="status" className="muted invitation-copied">
          {status}
        </span>
        <button
          type="button"
          className="button"
          autoFocus
          onClick={() => setStatus(t(copyText(text) ? 'shop.add.copied' : 'shop.add.notCopied'))}
        >
          <Copy size={15} />
          {t('account.tokens.copy')}
        </button>
        <CloseButton />
      </footer>
    </div>
  );
}
