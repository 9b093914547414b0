# A Knackmesh hub. In the folder of this file and the image:
#
#   docker load --input knack-@VERSION@-image-x86_64.tar
#   docker compose run --rm hub hub set-up guild.example --name "Sample Guild" --contact office@guild.example \
#       --workspaces work.guild.example
#   docker compose up --detach
#
# Set-up also writes a service for systemd, which a container does not need.
# Other commands reach the running hub: `docker compose exec hub knack doctor`.

# The volume's name begins with this, and so does not depend on the folder.
name: knackmesh

services:
  hub:
    image: localhost/knackmesh:@VERSION@
    # The image is in no registry.
    pull_policy: never
    restart: unless-stopped
    init: true
    ports:
      - "443:443"
      - "4001:4001"
      - "4001:4001/udp"
    environment:
      KNACK_KEY_DIR: /keys
    volumes:
      - data:/data
      # The server key, which opens the secrets in `data`. Never copy the two together.
      - keys:/keys
      # For `--backup-to /backup`: a folder on another disk that belongs to user 65532.
      # - /mnt/backup:/backup
    sysctls:
      # Lets a user other than root listen on port 443.
      net.ipv4.ip_unprivileged_port_start: 0
    ulimits:
      nofile: 65536
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]

volumes:
  data:
  keys:
