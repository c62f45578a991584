"""An aiosmtpd handler that wants a login, and stores each message as JSON, as Python's own parser reads it."""
import email
import email.policy
import json
import os
from base64 import b64decode
from pathlib import Path

from aiosmtpd.smtp import AuthResult


class Inbox:
    async def auth_PLAIN(self, server, args):
        success = b64decode(args[1]).split(b"\0")[1:] == [b"shop", os.environ["PASSWORD"].encode()]
        return AuthResult(success=success, handled=False)

    async def handle_EHLO(self, server, session, envelope, hostname, responses):
        session.host_name = hostname
        # aiosmtpd offers AUTH only after STARTTLS, and does not count a connection that began with TLS.
        if server.transport.get_extra_info("ssl_object") and not any("AUTH" in line for line in responses):
            server._auth_require_tls = False
            responses.insert(-1, "250-AUTH PLAIN")
        return responses

    async def handle_RCPT(self, server, session, envelope, address, options):
        if address.startswith("nobody@"):
            return "550 No such user"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        message = email.message_from_bytes(envelope.content, policy=email.policy.default)
        received = {
            "to": envelope.rcpt_tos,
            "subject": message["subject"],
            "text": message.get_body().get_content().strip(),
            "photos": [part.get_content().hex() for part in message.iter_attachments()],
            "files": [f"{part.get_filename()} {part.get_content_type()}" for part in message.iter_attachments()],
            "encrypted": server.transport.get_extra_info("ssl_object") is not None,
            "authenticated": bool(session.authenticated),
        }
        with Path("received.jsonl").open("a") as file:
            print(json.dumps(received), file=file)
        return "250 OK"
