import { DetectorConnection, type DetectorTest, formatDetectorProblem } from '#shared/contract/detector.ts';
import type { DetectorSetting } from '#shared/domain/detector/schema.ts';
import { CredentialField, TextField } from '../../components/forms/fields.tsx';
import { Modal } from '../../components/modal.tsx';
import { useClients } from '../../store/clients.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import type { Answer } from '../../store/request-client.ts';
import { AccessForm } from '../access/access-form.tsx';

type Props = Readonly<{
  detector: DetectorSetting | null;
  onConnected: (test: DetectorTest | undefined) => void;
  onClose: () => void;
}>;

/** Tests a detector and then connects it. It keeps no draft, because the token is secret. */
export function DetectorDialog({ detector, onConnected, onClose }: Props) {
  const translator = useTranslator();
  const { t } = translator;
  const { ask } = useClients();
  const connect = async (connection: DetectorConnection): Promise<Answer> => {
    const tested = await ask('detector', { action: 'test', connection });
    if (!tested.ok) return tested;
    const problem = tested.test?.problem;
    // One camera's unreadable picture is no reason to leave the others unwatched.
    if (problem && problem !== 'badPicture')
      return { ok: false, message: formatDetectorProblem(translator, problem) };
    const answer = await ask('detector', { action: 'connect', connection });
    if (answer.ok) onConnected(tested.test);
    return answer;
  };
  return (
    <Modal title={t(detector ? 'detector.edit' : 'detector.add')} onClose={onClose}>
      <AccessForm
        submit={t('detector.connect')}
        schema={DetectorConnection}
        defaults={{ url: detector?.url ?? '', token: '' }}
        send={connect}
        onClose={onClose}
      >
        <TextField
          name="url"
          label={t('detector.url')}
          placeholder="192.168.1.20:8000"
          hint={t('detector.urlHint')}
        />
        <CredentialField
          kind="deviceKey"
          name="token"
          label={t('detector.token')}
          hint={t(detector?.secretName ? 'detector.tokenAgain' : 'detector.tokenHint')}
        />
      </AccessForm>
    </Modal>
  );
}
