"""Calls creality-k1-api for a test. Each line of stdin is a message to send. Each is answered with all that is known."""
import asyncio
import json
import sys

from creality_k1_api import CrealityK1Client


async def main():
    known = {}
    client = CrealityK1Client(sys.argv[1], known.update)
    await client.connect()
    while line := await asyncio.to_thread(sys.stdin.readline):
        if message := json.loads(line):
            await client.send_message(message)
        # The answer to this comes after all earlier changes.
        await client.get_timelapses()
        print(json.dumps({**known, "connected": client.is_connected}), flush=True)


asyncio.run(main())
