import { Pencil, Plus, Trash2 } from 'lucide-react';
import { useState } from 'react';
import { z } from 'zod';
import { type DetectorTest, formatDetectorTest } from '#shared/contract/detector.ts';
import { detectorOf } from '#shared/domain/detector/schema.ts';
import { ActionMenu } from '../../components/action-menu.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { Modal } from '../../components/modal.tsx';
import { useClients } from '../../store/clients.ts';
import { useLive } from '../../store/live/live-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../store/replica/replica-store.ts';
import type { Answer } from '../../store/request-client.ts';
import { AccessForm } from '../access/access-form.tsx';
import { SettingsGroup, SettingsRow } from '../settings/settings-controls.tsx';
import { CheckPace } from './check-pace.tsx';
import { DetectorDialog } from './detector-dialog.tsx';

type Tested = Answer<{ test?: DetectorTest | undefined }>;

export function DetectorSettings() {
  const { t } = useTranslator();
  const { ask } = useClients();
  const detector = useReplica(({ tables }) => detectorOf(tables));
  const [dialog, setDialog] = useState<'connect' | 'remove' | null>(null);
  const [tested, setTested] = useState<Tested | 'busy' | null>(null);
  const [printer, setPrinter] = useState('');
  const close = () => setDialog(null);
  const test = async () => {
    setTested('busy');
    setTested(await ask('detector', { action: 'test', ...(printer !== '' && { printer }) }));
  };
  return (
    <SettingsGroup title={t('detector.title')}>
      <SettingsRow name={t('detector.name')} description={detector?.url ?? t('detector.description')}>
        {detector === null ? (
          <button type="button" className="button" onClick={() => setDialog('connect')}>
            <Plus size={15} />
            {t('detector.add')}
          </button>
        ) : (
          <div className="detector-actions">
            <CameraChoice value={printer} choose={setPrinter} />
            <BusyButton busy={tested === 'busy'} onClick={() => void test()}>
              {t('detector.test')}
            </BusyButton>
            <ActionMenu
              label={t('files.more', { name: t('detector.name') })}
              actions={[
                { label: t('components.edit'), icon: <Pencil size={15} />, run: () => setDialog('connect') },
                {
                  label: t('detector.remove.submit'),
                  icon: <Trash2 size={15} />,
                  danger: true,
                  run: () => setDialog('remove'),
                },
              ]}
            />
          </div>
        )}
      </SettingsRow>
      {detector !== null && <CheckPace />}
      <div role="status" className="detector-test">
        {detector !== null && tested !== null && tested !== 'busy' && <TestResult tested={tested} />}
      </div>
      {dialog === 'connect' && (
        <DetectorDialog
          detector={detector}
          onConnected={(test) => setTested({ ok: true, test })}
          onClose={close}
        />
      )}
      {dialog === 'remove' && (
        <Modal
          title={t('detector.remove.title')}
          description={t('detector.remove.description')}
          onClose={close}
        >
          <AccessForm
            danger
            submit={t('detector.remove.submit')}
            schema={z.unknown()}
            send={() => ask('detector', { action: 'disconnect' })}
            onClose={close}
          />
        </Modal>
      )}
    </SettingsGroup>
  );
}

/** Shown only if there are cameras to choose among. */
function CameraChoice({ value, choose }: Readonly<{ value: string; choose: (printer: string) => void }>) {
  const { t } = useTranslator();
  const statuses = useLive((live) => live.statuses);
  const printers = [...useTable('printers').values()].filter(({ id }) => statuses.get(id)?.camera);
  if (printers.length < 2 && value === '') return null;
  return (
    <select aria-label={t('detector.camera')} value={value} onChange={({ target }) => choose(target.value)}>
      <option value="">{t('detector.anyCamera')}</option>
      {printers.map(({ id, name }) => (
        <option key={id} value={id}>
          {name}
        </option>
      ))}
    </select>
  );
}

function TestResult({ tested }: Readonly<{ tested: Tested }>) {
  const translator = useTranslator();
  if (!tested.ok) return <p className="field-error">{tested.message}</p>;
  if (tested.test === undefined) return null;
  const { picture, printer, problem } = tested.test;
  return (
    <>
      {picture && printer && (
        <img src={picture} alt={translator.t('cameras.picture', { printer: printer.id })} />
      )}
      <p className={problem ? 'field-error' : undefined}>{formatDetectorTest(translator, tested.test)}</p>
    </>
  );
}
