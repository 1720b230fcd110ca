"""Requests to the API of `troupe-web`. Each response must match the OpenAPI document that the server publishes."""
import collections
import http.client
import json
import re

import jsonschema

from real_nodes import DEADLINE

Response = collections.namedtuple("Response", "status json headers")


def new_token(node, name, *options):
    answer = node.troupe("token", "create", "--api", name, "--json", *options)
    assert answer.status == 0, answer
    return answer.json["token"]


class Api:
    def __init__(self, web, token):
        self.web, self.token = web, token
        self.document = self.send("GET", "/v1/openapi.json", None, token).json

    def send(self, method, path, body, token, **headers):
        connection = http.client.HTTPConnection("127.0.0.1", self.web.port, timeout=DEADLINE)
        login = {} if token is None else {"Authorization": f"Bearer {token}"}
        connection.request(method, path, body, {**login, **headers})
        with connection.getresponse() as answer:
            assert answer.getheader("Content-Type") == "application/json"
            return Response(answer.status, json.loads(answer.read()), answer.headers)

    def validate(self, described, value):
        schema = described["content"]["application/json"]["schema"]
        jsonschema.Draft202012Validator({**schema, "components": self.document["components"]}).validate(value)

    def call(self, path, body=None, token=..., **headers):
        """A POST if there is a body. Only a dict is encoded."""
        method = "GET" if body is None else "POST"
        response = self.send(method, path, json.dumps(body) if isinstance(body, dict) else body,
                             self.token if token is ... else token, **headers)
        (operation,) = [item[method.lower()] for pattern, item in self.document["paths"].items()
                        if re.fullmatch(re.sub(r"\{\w+\}", ".*", pattern), path.partition("?")[0])]
        self.validate(operation["responses"][str(response.status)], response.json)
        if isinstance(body, dict) and response.status == 200:
            self.validate(operation["requestBody"], body)
        return response

    def command(self, name, *arguments, token=..., **fields):
        return self.call(f"/v1/commands/{name}", {"arguments": list(arguments), **fields}, token)
