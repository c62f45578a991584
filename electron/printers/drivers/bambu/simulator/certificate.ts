import { KeyObject, webcrypto } from 'node:crypto';
import { loadX509 } from '../../../../platform/x509.ts';

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };

/** In PEM format. */
export type Certificate = Readonly<{ key: string; cert: string }>;

/** Creates a certificate that, like a printer's, names the serial number and no address. */
export async function createCertificate(serial: string): Promise<Certificate> {
  const { X509CertificateGenerator } = await loadX509();
  const keys = await webcrypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify']);
  const certificate = await X509CertificateGenerator.createSelfSigned({
    keys,
    name: `CN=${serial}`,
    signingAlgorithm: ALGORITHM,
  });
  return {
    key: KeyObject.from(keys.privateKey).export({ format: 'pem', type: 'pkcs8' }),
    cert: certificate.toString('pem'),
  };
}
