# A Peerlab image for clusters. Build it from the repository root:
#
#   docker build --file docs/examples/Dockerfile --tag example.org/peerlab:1 .
FROM node:26-slim
WORKDIR /opt/peerlab
COPY . .
RUN npm ci
# Not npx, which doesn't pass SIGTERM on to Peerlab.
ENTRYPOINT ["node", "/opt/peerlab/cli/bin/peerlab.js"]
