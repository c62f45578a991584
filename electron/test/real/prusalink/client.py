"""Pauses, resumes and cancels a print with pyprusalink. Usage: client.py URL PASSWORD. Prints JSON."""
import asyncio
import json
import sys

from httpx import AsyncClient
from pyprusalink import PrusaLink


async def main(url, password):
    requests, states = [], []

    async def note(response):
        if response.status_code != 401:
            request = response.request
            requests.append(f"{request.method} {request.url.path}{request.content.decode()}")

    async with AsyncClient(event_hooks={"response": [note]}, trust_env=False) as http:
        link = PrusaLink(http, url, "maker", password)
        await link.get_version()
        info, storage, job = await link.get_info(), await link.get_storage(), await link.get_job()
        for command in (link.pause_job, link.resume_job, link.cancel_job):
            await command(job["id"])
            states.append((await link.get_status())["printer"]["state"])
        last_job = await link.get_job()
    print(json.dumps(dict(info=info, storage=storage, job=job, states=states, lastJob=last_job, requests=requests)))


asyncio.run(main(*sys.argv[1:]))
